package dev.mallard.watcher.view;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.InboxPort;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.pause.Pause;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.stream.RawDelivery;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.operations.flow.audit.SnapshotSeries;
import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.watcher.evidence.Proof;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a chain of any family through one RPC endpoint, which it opens at the first use. */
public final class RpcView implements ChainView {
  private final Chains chains;
  private final ChainDescriptor file;
  private final RsmId remote;
  private @Nullable SnapshotSeries payoutSnapshots;

  public RpcView(Chains chains, ChainDescriptor file, RsmId remote) {
    this.chains = chains;
    this.file = file;
    this.remote = remote;
  }

  @Override
  public String name() {
    return HttpEndpoint.name(file.rpc());
  }

  /**
   * Reads the incoming stream at the newest block. That block need not be final: a forged
   * certificate in it proves misbehaviour even if a reorg removes the block.
   */
  @Override
  public Observation observe() throws IOException {
    Snapshot newest = chains.open(file).pin(remote, Snapshot.Scope.STREAMS);
    StreamPosition accepted = newest.streams().accepted();
    if (!newest.readAccepted().position().equals(accepted)) {
      throw new IOException("it returned an inconsistent Inbox for block " + newest.block());
    }
    BigInteger source = BigInteger.valueOf(remote.value());
    InboxTrust trust = newest.trust();
    Instant time = newest.time();
    Pause pause = newest.deployment().pause(Part.TOKEN_BRIDGE, source);
    return new Observation(
        accepted,
        newest.block(),
        time,
        pause.isActive(),
        Stream.concat(pause.until().stream(), pause.heldUntil().stream()).max(Instant::compareTo),
        hasInboxSwitch() && newest.deployment().pause(Part.INBOX, source).isPaused(),
        trust,
        accepted.count() > 0 && time.isAfter(trust.trustedUntil()) && paysAfterExpiry());
  }

  private boolean paysAfterExpiry() throws IOException {
    InboxPort inbox = chains.open(file).inbox();
    if (!inbox.paysAfterExpiry()) {
      return false;
    }
    SetTrust set = inbox.trust(remote);
    return !set.isAnnounced() || set.notice().isLapsed();
  }

  @Override
  public boolean hasInboxSwitch() {
    return !Families.of(file).pausedWith(Set.of(Part.TOKEN_BRIDGE)).contains(Part.INBOX);
  }

  @Override
  public boolean isRewound(Proof proof) throws IOException {
    return proof.isRewound(chains.open(file), remote);
  }

  @Override
  public Optional<RecoveryFacts> recovery(ChainView source, List<StandingProof> proofs)
      throws IOException {
    return source instanceof RpcView other
        ? chains.open(file).recovery(chains, other.file, proofs)
        : Optional.empty();
  }

  @Override
  public long finalizedBlock() throws IOException {
    return chains.open(file).pinFinalized(remote).block();
  }

  @Override
  public Payouts payouts() throws IOException {
    if (payoutSnapshots == null) {
      payoutSnapshots = new SnapshotSeries(chains.open(file), remote);
    }
    Snapshot newest = payoutSnapshots.next();
    if (!newest.isCanonical()) {
      payoutSnapshots.reset();
      newest = payoutSnapshots.next();
    }
    List<WaitingPayout> waiting =
        newest.accounts().waitingFrom(remote).stream()
            .map(payout ->
                new WaitingPayout(payout.name(), payout.cause(), payout.dueAt().orElseThrow()))
            .toList();
    return new Payouts(newest.time(), newest.streams().accepted().count(), waiting);
  }

  @Override
  public RawDelivery delivery(StreamPosition end) throws IOException {
    return chains
        .open(file)
        .history()
        .delivery(remote, end)
        .orElseThrow(() -> new IOException("it lacks the delivery of entry " + end.count()));
  }

  @Override
  public SourceCheck.Result check(StreamPosition accepted, Instant sentBy) throws IOException {
    return new SourceCheck(chains.open(file), remote).check(accepted, sentBy);
  }

  @Override
  public Set<Hash32> findSent(Set<Hash32> hashes) throws IOException {
    return new SourceCheck(chains.open(file), remote).findSent(hashes);
  }
}
