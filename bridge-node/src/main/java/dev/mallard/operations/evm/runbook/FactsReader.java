package dev.mallard.operations.evm.runbook;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.chain.evm.ContractsFeature.EXPIRY_STOPS_RETRIES;
import static dev.mallard.chain.evm.ContractsFeature.REWIND;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.chain.model.Payout;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.admin.AdminCalls;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.OpenedChain;
import dev.mallard.operations.evm.client.RemoteSet;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.TrustReader;
import dev.mallard.operations.evm.recovery.AcceptedHistory;
import dev.mallard.operations.evm.recovery.AcceptedHistory.AcceptedEntry;
import dev.mallard.operations.evm.recovery.Divergence;
import dev.mallard.operations.evm.recovery.FalseCertificates;
import dev.mallard.operations.evm.recovery.ForgedPayouts;
import dev.mallard.operations.evm.recovery.ProvokedRefunds;
import dev.mallard.operations.evm.recovery.Rewind;
import dev.mallard.operations.evm.transfer.DelayedPayouts;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.recover.RecoverySide;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.operations.flow.audit.Containment;
import dev.mallard.operations.flow.connect.SetVerdict;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Reads from both chains the facts needed to recover one stream from a forgery, including all of
 * the stream's logs.
 *
 * @param proofs the watchers' unresolved proofs of forgery in the stream
 */
public record FactsReader(
    Chains chains, OpenedChain from, OpenedChain to, List<StandingProof> proofs) {
  /** How far the next timestamp of an idle chain may lag behind this machine's clock. */
  private static final Duration CLOCK_MARGIN = Duration.ofHours(1);

  /**
   * Reads the facts of the recovery. The validators who forged messages can act meanwhile, so the
   * order matters. The expiry of the source's validator set, and any validator set update that the
   * source has yet to receive, are read first. The stream's history is read afterwards, so that it
   * covers all payouts and refunds up to those first reads.
   */
  public RecoveryFacts read() throws IOException {
    DeployedChain source = from.chain();
    DeployedChain destination = to.chain();
    Instant blockTime = to.time();
    Instant start = ChainTime.instant(ChainTime.now(destination.chain()));
    SetTrust trust = TrustReader.read(destination, source.id());
    OptionalLong update = waitingUpdate();

    Divergence divergence = Divergence.read(source, destination);
    List<AcceptedEntry> forged = divergence.forged();
    RecoveryFacts.History history = history(divergence, forged);
    List<Payout> payouts = ForgedPayouts.find(divergence, forged);
    ProvokedRefunds refunds = ProvokedRefunds.find(divergence);

    RecoverySide side =
        SideReader.read(
            destination, source.id(), Optional.of(new SetProposals(calls(), divergence)));
    Instant end = trust.trustedUntil().orElseThrow();
    boolean acceptsDeliveries = !blockTime.isAfter(end) && !start.isAfter(end.plus(CLOCK_MARGIN));
    boolean mayResume = history.isForged() && !acceptsDeliveries && side.payouts().isPaused();
    RecoverySide sourceSide = SideReader.read(source, destination.id());
    return new RecoveryFacts(
        sourceSide,
        side,
        contracts(history.isForged()),
        history,
        trust,
        acceptsDeliveries,
        withGenuine(destination, source, payouts),
        validators(divergence, side.now()),
        new RecoveryFacts.Reverse(
            source.trustedUntil(destination.id()).filter(sourceSide.now()::isBefore),
            update,
            refunds.inFlight(),
            withGenuine(source, destination, refunds.waiting()),
            refunds.kept(),
            mayResume && hasOwnRefunds()));
  }

  /**
   * Returns the checks of the destination's administrative calls, which take the watchers' proofs
   * of forgery into account.
   */
  AdminCalls calls() {
    return new AdminCalls(to.chain(), chains, _ -> from.file(), _ -> {})
        .withProofs(_ -> proofs, /* acceptsUnchecked= */ false);
  }

  private RecoveryFacts.History history(Divergence divergence, List<AcceptedEntry> forged)
      throws IOException {
    AcceptedHistory.State state = divergence.accepted().state();
    Divergence.RewindTarget target = divergence.rewindTarget();
    return new RecoveryFacts.History(
        divergence.sent().count(),
        divergence.sent().lastBlock(),
        state.count(),
        state.sequence(),
        Optional.of(new RecoveryFacts.Anchor(target.count(), target.sequence()))
            .filter(_ -> divergence.hasDiverged()),
        forged.stream()
            .map(held ->
                new RecoveryFacts.ForgedEntry(held.entry().index(), held.delivery().transaction()))
            .toList(),
        SetVerdict.isForged(from, to) ? OptionalLong.of(state.epoch()) : OptionalLong.empty(),
        proofs,
        Rewind.target(divergence).isPresent());
  }

  private RecoveryFacts.Contracts contracts(boolean isForged) throws IOException {
    DeployedChain destination = to.chain();
    ContractsVersion version = destination.version();
    boolean hasTokens = destination.carriesTokens(from.chain().number());
    boolean paysAfterExpiry = !version.has(EXPIRY_STOPS_RETRIES);
    boolean needsLimits = isForged && hasTokens && paysAfterExpiry && version.has(REWIND);
    return new RecoveryFacts.Contracts(
        version.toString(),
        hasTokens,
        version.has(REWIND),
        paysAfterExpiry,
        needsLimits && Containment.hasTinyLimits(to, from.id()));
  }

  private RecoveryFacts.Validators validators(Divergence divergence, Instant now)
      throws IOException {
    DeployedChain source = from.chain();
    FalseCertificates certificates = FalseCertificates.read(divergence, proofs);
    boolean canBeReported = certificates.canBeReported();
    Map<BridgeAddress, Instant> bonds = canBeReported ? certificates.slashable() : Map.of();
    BigInteger epoch = source.read(source.registryReader().epoch());
    long trusted = divergence.accepted().state().epoch();
    boolean areSignersOut =
        !proofs.isEmpty()
            && certificates.hasSignersOfAllProofs()
            && RemoteSet.of(source, BigInteger.valueOf(Math.max(trusted, 0))).isPresent()
            && !certificates.exceedsFaultBound(BigInteger.valueOf(trusted));
    return new RecoveryFacts.Validators(
        List.copyOf(bonds.keySet()),
        bonds.values().stream().filter(ChainTime::isFinite).min(Instant::compareTo),
        !canBeReported && !divergence.falseDeliveries().isEmpty(),
        certificates.exceedsFaultBound(epoch),
        RemoteSet.of(source, epoch)
            .filter(set -> set.endSeconds() >= now.getEpochSecond())
            .isEmpty(),
        areSignersOut);
  }

  /**
   * Returns the index up to which the reverse stream must be delivered for the source to get the
   * destination's newest validator set; empty if the source has that set. It is the last entry in
   * the block in which the set's epoch began, because a bundle ends there.
   */
  private OptionalLong waitingUpdate() throws IOException {
    DeployedChain sender = to.chain();
    InboxStream received = from.chain().inboxStream(sender.id());
    if (!received.isConnected()
        || received.epoch().compareTo(sender.read(sender.registryReader().epoch())) >= 0) {
      return OptionalLong.empty();
    }
    Optional<Log> begun =
        sender.events(sender.file().registry(), StakeRegistry.ACTIVATED_EVENT).newest();
    if (begun.isEmpty()) {
      throw new IOException(
          sender.rpcLabel()
              + " lacks the log of the newest epoch: repeat this, or use another RPC");
    }
    long block = begun.get().getBlockNumber().longValueExact();
    return sender
        .events(sender.file().outbox(), Outbox.SENT_EVENT, from.chain().number())
        .since(block)
        .upTo(block)
        .stream()
        .mapToLong(log -> SentSearch.read(sender.file(), log).entry().index())
        .filter(index -> index > received.accepted().count())
        .max();
  }

  private boolean hasOwnRefunds() throws IOException {
    if (!from.chain().receivesFrom(to.chain())) {
      return false;
    }
    // Only the delayed refunds count. Those in flight cannot arrive, because the source's validator
    // set has expired.
    return !ProvokedRefunds.find(Divergence.read(to.chain(), from.chain())).waiting().isEmpty();
  }

  private static RecoverySide.Forged withGenuine(
      DeployedChain payer, DeployedChain remote, List<Payout> forged) throws IOException {
    if (forged.isEmpty()) {
      return RecoverySide.Forged.NONE;
    }
    Set<Long> ids = forged.stream().map(Payout::id).collect(Collectors.toSet());
    long first = forged.getFirst().id();
    long last = forged.getLast().id();
    List<Payout> others =
        new DelayedPayouts(payer)
            .waiting(
                remote.id(),
                payer.file().deploymentBlock(),
                event -> event.id() > first && event.id() < last && !ids.contains(event.id()));
    return new RecoverySide.Forged(
        forged,
        others.stream().map(Payout::key).collect(Collectors.toSet()),
        payer.version().has(CLAIMS));
  }
}
