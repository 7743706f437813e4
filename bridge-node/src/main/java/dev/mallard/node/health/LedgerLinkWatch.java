package dev.mallard.node.health;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.HealthId;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.journal.PayloadEraser;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the local ledger, after each poll, with this node's state of the streams to and from one
 * remote chain. It lets the store erase the payloads of messages that have a receipt, and detects
 * the symptoms of a ledger that was restored from a backup. Runs on the follower's thread.
 */
public final class LedgerLinkWatch {
  private static final Logger LOG = LoggerFactory.getLogger(LedgerLinkWatch.class);
  private static final long UNKNOWN = -1;

  private final ChainConnector chain;
  private final BridgeReplica replica;
  private final BridgeStore store;
  private final Optional<PayloadEraser> eraser;
  private final RestoreDiagnosis restores;
  private final boolean isRemoteLedger;
  private final StreamId outgoing;
  private boolean isWithdrawalChecked;
  private @Nullable BlockRef lastHead;
  private long receipted;
  private long executed = UNKNOWN;

  /**
   * A bundle number that the destination has quacked, and that this node expects to build from the
   * local ledger. It advances to the current quack frontier once that bundle is built.
   */
  private long awaitedBundle;

  private long headAfterAck = UNKNOWN;

  /**
   * Creates a watch that has seen no block yet.
   *
   * @param isRemoteLedger whether the remote chain is also a crash-fault ledger
   */
  public LedgerLinkWatch(
      ChainConnector chain,
      BridgeReplica replica,
      BridgeStore store,
      RestoreDiagnosis restores,
      boolean isRemoteLedger) {
    this.chain = chain;
    this.replica = replica;
    this.store = store;
    this.eraser = store.eraser();
    this.restores = restores;
    this.isRemoteLedger = isRemoteLedger;
    this.outgoing = replica.source().stream();
  }

  /**
   * Lets the store erase the payloads of messages that have a receipt, and checks for signs that a
   * ledger was restored from a backup. Called after each poll of the local ledger.
   *
   * @param head the head that the poll read at its start
   */
  public void onPoll(BlockRef head) {
    checkWithdrawal();
    try {
      if (!head.equals(lastHead)) {
        receipted = chain.receipted(outgoing, head);
        eraser.ifPresent(bodies -> bodies.onReceipted(outgoing, receipted));
        executed = chain.inbox(outgoing.reverse(), head).sequence();
        lastHead = head;
      }
      store.contradiction().ifPresent(restores::onLocalSymptom);
      checkInbox(replica.destination().status());
      if (isRemoteLedger) {
        checkAcks(replica.source().status(), head.number());
        checkDivergence(replica.destination().inbox().divergence());
      }
    } catch (ChainUnavailableException e) {
      LOG.debug("stream {}: could not read receipts, will retry: {}", outgoing, e.getMessage());
    }
  }

  /**
   * Reports that the local ledger was restored from a backup, if its Inbox is behind a bundle that
   * it had already executed. The report is cleared when the Inbox catches up, which is possible
   * only if the nodes still store the lost bundles.
   */
  private void checkInbox(DestinationStatus destination) {
    HealthId check = HealthCode.STREAM_RESTORED.of(destination.stream());
    if (executed < destination.executedFinal()) {
      restores.report(
          check,
          outgoing.source(),
          "its Inbox is at bundle " + executed + ", and was at " + destination.executedFinal());
    } else {
      restores.clear(check);
    }
  }

  /**
   * Reports that the local ledger was restored from a backup, if the destination has quacked a
   * bundle that the ledger does not contain. To rule out that this node is merely behind, it first
   * reads the ledger up to a head that it fetched after the quack; that head must include every
   * bundle sent earlier.
   */
  private void checkAcks(SourceStatus source, long head) {
    if (source.built() >= awaitedBundle) {
      awaitedBundle = source.quacked();
      headAfterAck = UNKNOWN;
    } else if (headAfterAck == UNKNOWN) {
      headAfterAck = head;
    } else if (source.readBlock() >= headAfterAck) {
      restores.report(
          HealthCode.FORGERY_RESTORED.of(outgoing),
          outgoing.source(),
          "the other chain's nodes acknowledge bundle "
              + awaitedBundle
              + ", and the last one sent was "
              + source.built());
    }
  }

  /**
   * Reports that the remote ledger was restored from a backup, if its nodes no longer acknowledge a
   * bundle that it had executed. Nodes that lost their disks may also acknowledge fewer bundles
   * than before, but never fewer than their ledger has executed.
   *
   * <p>A bundle counts as executed according to the receipts read in the previous poll, because
   * newer receipts may result from resending it after the restore. Called after each poll, and once
   * more when the streams stop, for example for a rewind.
   */
  public void checkWithdrawal() {
    OptionalLong held = replica.source().withdrawnTo();
    if (!isRemoteLedger || isWithdrawalChecked || held.isEmpty()) {
      return;
    }
    isWithdrawalChecked = true;
    long next = held.getAsLong() + 1;
    try {
      if (store
          .readAttested(outgoing, next)
          .map(attested -> attested.count() <= receipted)
          .orElse(next <= replica.source().status().built())) {
        restores.report(
            HealthCode.STREAM_RESTORED.of(outgoing),
            outgoing.destination(),
            "its nodes no longer hold bundle " + next + ", which it had executed");
      }
    } catch (StoreException e) {
      LOG.debug("stream {}: could not diagnose the withdrawn acks: {}", outgoing, e.getMessage());
    }
  }

  private void checkDivergence(String divergence) {
    HealthId check = HealthCode.FORGERY_RESTORED.of(outgoing.reverse());
    if (divergence.isEmpty()) {
      restores.clear(check);
    } else {
      restores.report(
          check,
          outgoing.destination(),
          "this Inbox has entries that are missing from that ledger; " + divergence);
    }
  }
}
