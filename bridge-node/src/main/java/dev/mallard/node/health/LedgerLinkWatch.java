package dev.mallard.node.health;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.replica.BridgeReplica;
import dev.mallard.replica.destination.DestinationStatus;
import dev.mallard.replica.source.SourceStatus;
import dev.mallard.stake.StreamId;
import dev.mallard.store.BridgeStore;
import dev.mallard.store.journal.PayloadEraser;
import dev.mallard.store.kv.StoreException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the local ledger with its pair of streams to one remote chain after each poll. It lets
 * the store erase the payloads of messages that have a receipt, and detects the symptoms of a
 * ledger that was restored from a backup. Runs on the follower's thread.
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
   * The highest quacked bundle at the last check, which this node may not have built yet. {@link
   * #headAfterAck} is the number of the first ledger head that was read after that quack.
   */
  private long unbuilt;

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
   * Lets the store erase the payloads of messages that have a receipt, and checks for signs of a
   * restore. Called after each poll.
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
   * Reports a restore of the local ledger if its Inbox has moved backwards. The finding clears only
   * if the lost bundles are still stored, and so are delivered again.
   */
  private void checkInbox(DestinationStatus destination) {
    String check = "stream " + destination.stream();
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
   * Reports a restore of the local ledger if the destination acknowledges a bundle that the ledger
   * lacks. A bundle is in the ledger before it is acknowledged, so a node that still lacks it after
   * reading up to a head fetched after the ack is not merely behind.
   */
  private void checkAcks(SourceStatus source, long head) {
    if (source.built() >= unbuilt) {
      unbuilt = source.quacked();
      headAfterAck = UNKNOWN;
    } else if (headAfterAck == UNKNOWN) {
      headAfterAck = head;
    } else if (source.readBlock() >= headAfterAck) {
      restores.report(
          "forgery " + outgoing,
          outgoing.source(),
          "the other chain's nodes acknowledge bundle "
              + unbuilt
              + ", and the last one sent was "
              + source.built());
    }
  }

  /**
   * Reports a restore of the remote ledger if its nodes withdraw the ack of an executed bundle,
   * that is, acknowledge fewer bundles than before. Nodes that lost their disks also withdraw acks,
   * but never those of executed bundles. The check uses the receipts of the previous poll, because
   * local peers may have resent the bundles since. It is also called after the follower has stopped
   * for a rewind.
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
            "stream " + outgoing,
            outgoing.destination(),
            "its nodes no longer hold bundle " + next + ", which it had executed");
      }
    } catch (StoreException e) {
      LOG.debug("stream {}: could not diagnose the withdrawn acks: {}", outgoing, e.getMessage());
    }
  }

  private void checkDivergence(String divergence) {
    String check = "forgery " + outgoing.reverse();
    if (divergence.isEmpty()) {
      restores.clear(check);
    } else {
      restores.report(
          check, outgoing.destination(), "this Inbox has entries that it lacks; " + divergence);
    }
  }
}
