package dev.mallard.operations.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.EntryProof;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.recovery.AcceptedHistory.Delivery;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;

/**
 * The forged certificates that an Inbox accepted, which serve as evidence for slashing their
 * signers on the source ([EPOCH-7]).
 */
public final class FalseCertificates {
  private static final int SIGNERS_PER_STEP = 16;
  private static final long SIGNER_GAS = 200_000;

  private final Divergence divergence;
  private final DeployedChain source;
  private final ContractsVersion version;
  private final StakeRegistryReader registry;
  private final List<Forgery> forgeries = new ArrayList<>();
  private final Set<BridgeAddress> signers = new HashSet<>();
  private boolean hasSignersOfAllProofs = true;

  /**
   * A forged certificate that the Inbox accepted. {@code signatures} omits the validators that also
   * signed an earlier forged certificate, so that each validator is reported only once.
   */
  private record Forgery(
      Delivery delivery,
      StakeRegistry.Attestation attestation,
      Map<BridgeAddress, Signature> signatures) {}

  private FalseCertificates(Divergence divergence) throws IOException {
    this.divergence = divergence;
    this.source = divergence.source();
    this.version = source.version();
    this.registry = source.registryReader();
  }

  /** Extracts the false certificates from the call data of the delivery transactions. */
  public static FalseCertificates read(Divergence divergence) throws IOException {
    return read(divergence, List.of());
  }

  /**
   * Extracts the false certificates from the delivery transactions, and also counts as misbehaving
   * the signers of the deliveries that watchers have proven forged. Those signers cannot be slashed
   * if the source has since sent the same entries.
   */
  public static FalseCertificates read(Divergence divergence, List<StandingProof> proofs)
      throws IOException {
    FalseCertificates found = new FalseCertificates(divergence);
    for (Delivery delivery : divergence.falseDeliveries()) {
      Forgery forgery = found.addSigners(delivery);
      if (!forgery.signatures().isEmpty()) {
        found.forgeries.add(forgery);
      }
    }
    for (StandingProof proof : proofs) {
      Optional<Delivery> refuted =
          divergence.accepted().all().stream()
              .filter(delivery -> delivery.acc().equals(proof.accepted().acc()))
              .findFirst();
      found.hasSignersOfAllProofs &= refuted.isPresent();
      if (refuted.isPresent()) {
        Forgery _ = found.addSigners(refuted.get());
      }
    }
    return found;
  }

  /**
   * Returns whether the signers are known for every delivery that a watcher has proven forged. They
   * are not if such a delivery is missing from the chain, as it is after a reorg.
   */
  public boolean hasSignersOfAllProofs() {
    return hasSignersOfAllProofs;
  }

  private Forgery addSigners(Delivery delivery) throws IOException {
    DeliveryCalldata call = divergence.accepted().call(delivery);
    DeployedChain destination = divergence.destination();
    StakeRegistry.Attestation attestation =
        new StakeRegistry.Attestation(
            destination.number(),
            call.epoch(),
            BigInteger.valueOf(delivery.sequence()),
            BigInteger.valueOf(delivery.count()),
            delivery.acc().toBytes(),
            call.header());
    Hash32 digest =
        destination.read(
            destination
                .inboxReader()
                .attestationDigest(
                    source.number(),
                    call.epoch(),
                    delivery.sequence(),
                    delivery.count(),
                    delivery.acc(),
                    Hash32.of(call.header())));
    Map<BridgeAddress, Signature> signatures = new LinkedHashMap<>();
    for (Signature signature : call.signatures()) {
      Optional<BridgeAddress> signer = SignatureSchemes.fastest().recover(digest, signature);
      if (signer.isPresent() && signers.add(signer.get())) {
        signatures.put(signer.get(), signature);
      }
    }
    return new Forgery(delivery, attestation, signatures);
  }

  /**
   * Returns whether the misbehaving validators of the given epoch hold more stake than {@code r},
   * the most that may be Byzantine. A validator counts as misbehaving if it signed a forged
   * certificate or is already slashed.
   */
  public boolean exceedsFaultBound(BigInteger epoch) throws IOException {
    ValidatorSet table = source.read(registry.table(epoch));
    BigInteger faulty = BigInteger.ZERO;
    for (ValidatorSet.Member validator : table.members()) {
      BridgeAddress key = validator.key();
      if (signers.contains(key) || isSlashed(source, version, key)) {
        faulty = faulty.add(validator.stake());
      }
    }
    return faulty.compareTo(table.r()) > 0;
  }

  /**
   * Returns the signers of the forged certificates whose bonds can still be slashed, each with the
   * end of its unbonding as far as that is known now.
   */
  public Map<BridgeAddress, Instant> slashable() throws IOException {
    Map<BridgeAddress, Instant> ends = new LinkedHashMap<>();
    for (Forgery forgery : forgeries) {
      for (BridgeAddress key : slashable(forgery)) {
        ends.put(key, ChainTime.instant(source.read(registry.bondFreeAt(key))));
      }
    }
    return ends;
  }

  private List<BridgeAddress> slashable(Forgery forgery) throws IOException {
    BigInteger now = ChainTime.now(source.chain());
    List<BridgeAddress> keys = new ArrayList<>();
    for (BridgeAddress key : forgery.signatures().keySet()) {
      if (!isSlashed(source, version, key)
          && source.read(registry.bondFreeAt(key)).compareTo(now) > 0) {
        keys.add(key);
      }
    }
    return keys;
  }

  /** Returns whether a registry of the given version has slashed a key. */
  public static boolean isSlashed(DeployedChain chain, ContractsVersion version, BridgeAddress key)
      throws IOException {
    StakeRegistryReader registry = chain.registryReader();
    return version.has(STAKE_LIMITS)
        ? chain.read(registry.isSlashed(key))
        : chain.read(registry.ownerOf(key)).equals(StakeRegistryReader.NOBODY);
  }

  /**
   * Returns whether the source's Outbox knows the Inbox for which the certificates were signed.
   * Until it does, the source cannot verify them as evidence.
   */
  public boolean canBeReported() throws IOException {
    DeployedChain destination = divergence.destination();
    return source
        .read(source.outboxReader().inboxAt(destination.number()))
        .equals(destination.file().inbox());
  }

  /**
   * Returns a plan that slashes the signers of the forged certificates. The plan has no steps if no
   * signer is slashable.
   *
   * @param reporter an account on the source, which receives the reward
   */
  public Plan planReport(Wallet reporter) throws IOException {
    ChainClient chain = reporter.chain();
    int batch = Math.clamp(chain.gasMax() / chain.reprice(SIGNER_GAS) - 1, 1, SIGNERS_PER_STEP);
    List<Step> steps = new ArrayList<>();
    for (Forgery forgery : forgeries) {
      List<BridgeAddress> keys = slashable(forgery);
      if (!keys.isEmpty()) {
        accumulatorProofStep(reporter, forgery.delivery()).ifPresent(steps::add);
      }
      for (int from = 0; from < keys.size(); from += batch) {
        int to = Math.min(keys.size(), from + batch);
        steps.add(slashStep(reporter, forgery, keys.subList(from, to)));
      }
    }
    if (!steps.isEmpty() && !canBeReported()) {
      throw new IOException(
          source.file().label()
              + " cannot slash this forgery: its Outbox does not know the Inbox of "
              + chainLabel(divergence.destination().id())
              + ", which version 1 learns only after the connection's first epoch");
    }
    return reporter.plan(steps);
  }

  private Step slashStep(Wallet reporter, Forgery forgery, List<BridgeAddress> keys) {
    Bytes signatures =
        Bytes.concatenate(
            forgery.signatures().entrySet().stream()
                .filter(signed -> keys.contains(signed.getKey()))
                .map(signed -> signed.getValue().compact())
                .toList());
    return new Step(
            "slash "
                + keys.stream().map(BridgeAddress::toHex).collect(Collectors.joining(", "))
                + " for the certificate in transaction "
                + forgery.delivery().transaction(),
            SIGNER_GAS * (keys.size() + 1),
            () -> slashable(forgery).stream().noneMatch(keys::contains),
            reporter.transaction(
                source.registryCall(
                    contract -> contract.report(forgery.attestation(), signatures.toArray()))))
        .permanent("the signers are slashed");
  }

  /**
   * Returns a step that proves to the StakeRegistry the Outbox's real accumulator at the delivery's
   * entry count, so that the registry can see that the certificate differs. Returns empty if the
   * certificate is evidently false without that proof: it counts more entries than the Outbox has
   * sent, or its bundle number exceeds its entry count.
   */
  private Optional<Step> accumulatorProofStep(Wallet reporter, Delivery delivery)
      throws IOException {
    if (delivery.count() > divergence.sent().count() || delivery.sequence() > delivery.count()) {
      return Optional.empty();
    }
    SentSearch.Sent genuine =
        new SentSearch(source, divergence.destination().number()).require(delivery.count());
    WritableChain end = new WritableChain(source.file(), source.chain(), reporter);
    return Optional.of(new EntryProof(end, genuine).step());
  }
}
