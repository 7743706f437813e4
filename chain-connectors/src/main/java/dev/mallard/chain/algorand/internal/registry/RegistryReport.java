package dev.mallard.chain.algorand.internal.registry;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.read.BlockReader;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.read.OutboxReader;
import dev.mallard.chain.algorand.internal.read.SentHistory;
import dev.mallard.chain.algorand.internal.send.GroupSender;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Submits a validator's statements as evidence for slashing, if this chain contradicts them
 * ([EPOCH-7]). The applications check the evidence, so no fault of this node can slash an honest
 * validator. To prove a signed accumulator false, this report has the Outbox record its current
 * accumulator, and then earlier ones, back to the entry count that the statement names.
 */
public final class RegistryReport implements LieReport {
  /**
   * How long a node leaves the report to each node that is ahead of it in the order, before it
   * sends the report itself.
   */
  public static final long TURN_SECONDS = 300;

  /** The assumed bound on the difference between the chain's time and this node's. */
  private static final long SKEW_SECONDS = 60;

  /** The most entry hashes in one argument. */
  private static final int STEP_ENTRIES = InboxClient.ARGUMENT_BYTES_MAX / Hash32.HASH_BYTES;

  /**
   * The most groups that one report sends: enough for the longest accumulator proof, plus spares
   * for the first and last call and for lost groups.
   */
  private static final int CALLS_MAX = SentHistory.ENTRIES_MAX / STEP_ENTRIES + 8;

  private final Chain chain;
  private final RegistryCalls calls;
  private final BridgeAddress signer;
  private final List<SignedStatement> signed;
  private final StreamId stream;
  private final Instant createdAt;
  private Optional<Instant> slashableSince = Optional.empty();
  private int callsSent;

  /** The parts of the connector that a report uses. */
  public record Chain(
      BridgeState state,
      BlockReader blocks,
      OutboxReader outbox,
      SentHistory history,
      RegistryReader registry,
      GroupSender sender,
      InstantSource clock) {}

  /** Creates a report of at least one statement, all of the same stream. */
  public RegistryReport(Chain chain, BridgeAddress signer, List<SignedStatement> signed) {
    this.chain = chain;
    this.calls = new RegistryCalls(chain.sender());
    this.signer = signer;
    this.signed = List.copyOf(signed);
    this.stream = signed.getFirst().stream();
    this.createdAt = chain.clock().instant();
  }

  @Override
  public Stage proceed(int before) throws ChainUnavailableException {
    if (calls.isBusy()) {
      return Stage.OPEN;
    }
    long now = chain.blocks().latest().timestampSeconds();
    Optional<Bond> bond = chain.registry().bond(signer);
    if (bond.filter(Bond::isSlashed).isPresent()) {
      return Stage.BOND_LOST;
    }
    if (bond.filter(found -> found.isListed() || now < found.freeAt()).isEmpty()) {
      return Stage.NO_BOND;
    }
    At<StreamBox> outbox = chain.state().stream(stream.destination());
    Stage stage = Stage.NO_LIE;
    for (SignedStatement statement : signed) {
      if (Long.compareUnsigned(statement.sequence(), statement.count()) > 0) {
        return isTurn(before) ? report(statement) : Stage.OPEN;
      }
      if (Long.compareUnsigned(statement.count(), outbox.value().count()) > 0) {
        // The statement names more entries than the Outbox has. Its signer may just have seen a
        // block before this node did, so wait until the chain's time has passed the report's
        // creation.
        if (now > createdAt.getEpochSecond() + SKEW_SECONDS && isTurn(before)) {
          return report(statement);
        }
        stage = Stage.OPEN;
        continue;
      }
      Optional<Hash32> acc = trueAcc(statement.count(), outbox);
      if (acc.isEmpty()) {
        stage = stage == Stage.OPEN ? stage : Stage.TOO_LATE;
      } else if (!acc.get().equals(statement.acc())) {
        return isTurn(before) ? prove(statement) : Stage.OPEN;
      }
    }
    return stage;
  }

  private Optional<Hash32> trueAcc(long count, At<StreamBox> outbox)
      throws ChainUnavailableException {
    if (count == outbox.value().count()) {
      return Optional.of(outbox.value().acc());
    }
    if (outbox.value().count() - count >= SentHistory.ENTRIES_MAX) {
      return Optional.empty();
    }
    if (chain.history().acc(stream, count).isEmpty()) {
      chain.outbox().recall(stream, count, outbox.round());
    }
    return chain.history().acc(stream, count);
  }

  private boolean isTurn(int before) {
    Instant now = chain.clock().instant();
    slashableSince = slashableSince.or(() -> Optional.of(now));
    return !now.isBefore(slashableSince.orElseThrow().plusSeconds(before * TURN_SECONDS));
  }

  /**
   * Sends the next call that makes the Outbox record the true accumulator at the statement's count.
   * Once that is recorded, it submits the statement for slashing.
   */
  private Stage prove(SignedStatement statement) throws ChainUnavailableException {
    OutboxClient outbox = chain.state().apps().outbox();
    Signer account = chain.sender().account();
    Optional<Long> recorded = chain.state().recordedCount(stream.destination(), statement.count());
    if (recorded.isEmpty()) {
      return send(
          outbox.noteAcc(account, stream.destination()),
          "the current accumulator of stream " + stream);
    }
    long later = recorded.get();
    if (later == statement.count()) {
      return report(statement);
    }
    long count = Math.max(statement.count(), later - STEP_ENTRIES);
    SentHistory history = chain.history();
    if (history.acc(stream, count).isEmpty() || history.hashes(stream, count, later).isEmpty()) {
      chain.outbox().recall(stream, Math.max(1, count), chain.blocks().latest().ref().number());
    }
    Optional<Hash32> acc = history.acc(stream, count);
    Optional<List<Hash32>> hashes = history.hashes(stream, count, later);
    return acc.isEmpty() || hashes.isEmpty()
        ? Stage.TOO_LATE
        : send(
            outbox.noteFormerAcc(account, stream.destination(), count, acc.get(), hashes.get()),
            "an accumulator proof for stream " + stream);
  }

  private Stage report(SignedStatement statement) throws ChainUnavailableException {
    return send(
        List.of(chain.state().apps().registry().report(chain.sender().account(), statement)),
        "slashing evidence against " + signer);
  }

  private Stage send(List<Transaction> group, String purpose) throws ChainUnavailableException {
    if (callsSent == CALLS_MAX) {
      return Stage.TOO_LATE;
    }
    Optional<String> refusal = calls.send(group, purpose);
    if (refusal.isPresent()) {
      throw chain.state().pool().unavailable(purpose + " was refused: " + refusal.get());
    }
    callsSent++;
    return Stage.OPEN;
  }
}
