package dev.mallard.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.evm.client.ContractViews.callAddressView;
import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.c3b.stream.Signature;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.EntryProof;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.recovery.AcceptedHistory.Delivery;
import dev.mallard.keys.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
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
 * The false certificates that an Inbox accepted, as evidence for slashing their signers on the
 * source ([EPOCH-7]).
 */
public final class FalseCertificates {
  private static final int SIGNERS_PER_STEP = 16;
  private static final long SIGNER_GAS = 200_000;

  private final Divergence divergence;
  private final DeployedChain source;
  private final ContractsVersion version;
  private final StakeRegistry registry;
  private final List<Forgery> forgeries = new ArrayList<>();
  private final Set<BridgeAddress> signers = new HashSet<>();

  /**
   * A false certificate, with the signatures of only those signers that appear in no earlier false
   * certificate.
   */
  private record Forgery(
      Delivery delivery,
      StakeRegistry.Attestation attestation,
      Map<BridgeAddress, Signature> signatures) {}

  private FalseCertificates(Divergence divergence) throws IOException {
    this.divergence = divergence;
    this.source = divergence.source();
    this.version = source.version();
    this.registry = source.registry();
  }

  /** Extracts the false certificates from the call data of the delivery transactions. */
  public static FalseCertificates read(Divergence divergence) throws IOException {
    FalseCertificates found = new FalseCertificates(divergence);
    for (Delivery delivery : divergence.falseDeliveries()) {
      found.add(delivery);
    }
    return found;
  }

  private void add(Delivery delivery) throws IOException {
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
    var digestCall =
        destination
            .inbox()
            .attestationDigest(
                source.number(),
                attestation.epoch,
                attestation.sequence,
                attestation.count,
                attestation.acc,
                attestation.header);
    Hash32 digest = Hash32.of(callView(digestCall));
    Map<BridgeAddress, Signature> signatures = new LinkedHashMap<>();
    for (Signature signature : call.signatures()) {
      Optional<BridgeAddress> signer = SignatureSchemes.fastest().recover(digest, signature);
      if (signer.isPresent() && signers.add(signer.get())) {
        signatures.put(signer.get(), signature);
      }
    }
    if (!signatures.isEmpty()) {
      forgeries.add(new Forgery(delivery, attestation, signatures));
    }
  }

  /**
   * Returns whether the validators that signed a false certificate or are slashed hold more than
   * {@code r} of the given epoch's stake, the most that may be Byzantine.
   */
  public boolean exceedsFaultBound(BigInteger epoch) throws IOException {
    var table = callView(registry.table(epoch));
    BigInteger faulty = BigInteger.ZERO;
    for (StakeRegistry.Validator validator : table.component1()) {
      BridgeAddress key = BridgeAddress.fromHex(validator.bridgeKey);
      if (signers.contains(key) || isSlashed(key)) {
        faulty = faulty.add(validator.stake);
      }
    }
    return faulty.compareTo(table.component3()) > 0;
  }

  /** Returns the signers whose bonds can still be slashed. */
  public List<BridgeAddress> slashable() throws IOException {
    List<BridgeAddress> keys = new ArrayList<>();
    for (Forgery forgery : forgeries) {
      keys.addAll(slashable(forgery));
    }
    return keys;
  }

  private List<BridgeAddress> slashable(Forgery forgery) throws IOException {
    BigInteger now = ChainTime.now(source.chain());
    List<BridgeAddress> keys = new ArrayList<>();
    for (BridgeAddress key : forgery.signatures().keySet()) {
      if (!isSlashed(key) && callView(registry.bondFreeAt(key.toHex())).compareTo(now) > 0) {
        keys.add(key);
      }
    }
    return keys;
  }

  private boolean isSlashed(BridgeAddress key) throws IOException {
    return version.has(STAKE_LIMITS)
        ? callView(registry.isSlashed(key.toHex()))
        : callAddressView(registry.ownerOf(key.toHex())).equals(RegistryReader.NOBODY);
  }

  /**
   * Returns whether the source's Outbox knows the Inbox for which the certificates were signed.
   * Until it does, the source cannot verify them as evidence.
   */
  public boolean canBeReported() throws IOException {
    DeployedChain destination = divergence.destination();
    return isSame(
        callView(source.outbox().inboxAt(destination.number())),
        destination.file().inbox().toHex());
  }

  /**
   * Returns a plan that slashes the signers. The plan has no steps if no signer is slashable.
   *
   * @param reporter an account on the source, which receives the reward
   */
  public TransactionPlan planReport(Wallet reporter) throws IOException {
    List<Step> steps = new ArrayList<>();
    for (Forgery forgery : forgeries) {
      List<BridgeAddress> keys = slashable(forgery);
      if (!keys.isEmpty()) {
        accumulatorProofStep(reporter, forgery.delivery()).ifPresent(steps::add);
      }
      for (int from = 0; from < keys.size(); from += SIGNERS_PER_STEP) {
        int to = Math.min(keys.size(), from + SIGNERS_PER_STEP);
        steps.add(slashStep(reporter, forgery, keys.subList(from, to)));
      }
    }
    if (!steps.isEmpty() && !canBeReported()) {
      throw new IOException(
          "chain "
              + source.id()
              + " cannot slash this forgery: its Outbox does not know the Inbox of chain "
              + divergence.destination().id()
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
            registry, registry.report(forgery.attestation(), signatures.toArray())));
  }

  /**
   * Returns a step that records the genuine accumulator at the delivery's count in the
   * StakeRegistry. No such proof is needed, and the result is empty, if the stream has not reached
   * that count or the certificate has more bundles than entries.
   */
  private Optional<Step> accumulatorProofStep(Wallet reporter, Delivery delivery)
      throws IOException {
    if (delivery.count() > divergence.sent().count() || delivery.sequence() > delivery.count()) {
      return Optional.empty();
    }
    SentSearch.Sent genuine =
        new SentSearch(source, divergence.destination().number())
            .at(delivery.count())
            .orElseThrow(() -> new IOException("the source's RPC lacks entry " + delivery.count()));
    WritableChain end = new WritableChain(source.file(), source.chain(), reporter);
    return Optional.of(new EntryProof(end, genuine).step());
  }
}
