package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdMembers;
import dev.mallard.chain.generated.sharing.SharingProto;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.ledger.LinkState;
import dev.mallard.chain.ledger.PayloadStore;
import java.io.IOException;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the messages of a {@link ChangeCapture} to the ledger. It tracks the {@link Bookmark}
 * stored in the ledger, negotiates the stream's format, and limits the messages that await a
 * receipt. Not thread-safe.
 */
final class LedgerSender {
  private static final Logger LOG = LoggerFactory.getLogger(LedgerSender.class);

  /** The version of the block format in which the ledger holds digests instead of payloads. */
  private static final long DIGEST_FORMAT = 2;

  // The maximum numbers of sent messages that may await a receipt ([G-4]). At the limit, sending
  // pauses, and the unsent changes are later read from etcd's revision history.
  private static final int DIGESTS_UNCONFIRMED_MAX = 2_048;
  private static final int BATCHES_UNCONFIRMED_MAX = 96;
  private static final int CALLS_UNCONFIRMED_MAX = 2_048;

  private static final long UPGRADE_POLL_MILLIS = 2_000;

  private final Sharing sharing;
  private final LedgerDesk ledgerClient;
  private final EtcdMembers members;

  /**
   * The encoded {@link Bookmark} (send position) in the ledger. It lags behind the position of the
   * {@link ChangeFeed} while the revisions read contain nothing to send.
   */
  private Bytes savedBookmark = Bytes.EMPTY;

  private long savedMillis;
  private boolean isSwitched;
  private boolean isAnnounced;
  private boolean isLastSendDigest;
  private boolean isReceiptDue = true;
  private long polledMillis;
  private long helloRevision = -1;
  private long probeRevision;
  private long answeredRevision;

  LedgerSender(Sharing sharing) {
    this.sharing = sharing;
    this.ledgerClient = sharing.desk();
    this.members = new EtcdMembers(sharing.ledger(), ledgerClient);
  }

  /**
   * Returns the state of the streams to and from the other chain. Right after this node has sent a
   * payload's digest, or if {@code isBusyCopy} is true, returns a recent but possibly stale state,
   * which is faster to obtain.
   */
  LinkState link(boolean isBusyCopy) throws IOException {
    boolean isRecent = isLastSendDigest || isBusyCopy;
    isLastSendDigest = false;
    return isRecent ? ledgerClient.recentLink(sharing.other()) : ledgerClient.link(sharing.other());
  }

  /**
   * Continues from the send position ({@link Bookmark}) stored in {@code link}. Returns false if it
   * differs from the position that this node last saw, which means that another node has moved it.
   */
  boolean resume(LinkState link) {
    boolean isOwn = link.bookmark().equals(savedBookmark);
    savedBookmark = link.bookmark();
    return isOwn;
  }

  Bookmark bookmark() {
    return Bookmark.read(savedBookmark);
  }

  /** Returns the time at which this node last moved the {@link Bookmark}. */
  long savedMillis() {
    return savedMillis;
  }

  /**
   * Negotiates storing digests instead of payloads in the ledger. Once all local nodes support
   * digests, this method announces that to the other cluster in a {@code hello} message. When the
   * other cluster has announced the same, it switches to digests and repeats the announcement,
   * because an older remote node may have ignored the first. It also sends a {@code hello} when
   * {@link QuietCheck} wants to test whether the other cluster responds, and to answer such a test
   * by the other cluster.
   */
  void negotiate(Sharing.State state, long now) throws IOException {
    boolean isProbed = state.probeRevision() != probeRevision;
    boolean isDue =
        state.helloRevision() != helloRevision
            || Math.abs(now - polledMillis) >= UPGRADE_POLL_MILLIS;
    // Answer the other cluster's liveness tests only within a mirror. No limit on unconfirmed
    // messages applies to these answers, so another owner's cluster could otherwise flood this
    // ledger.
    boolean isAsked =
        state.rules().kind() == Rules.Kind.MIRROR
            && state.answerToSend().revision() != answeredRevision;
    if (!isProbed && !isAsked && (isSwitched || !isDue)) {
      return;
    }
    isSwitched = ledgerClient.digestsFrom(sharing.other()).isPresent();
    boolean isReady = !isSwitched && ledgerClient.payloads().isPresent() && members.isUpgraded();
    boolean isAgreed = isReady && state.remoteFormat() >= DIGEST_FORMAT;
    if (isProbed || isAsked || isAgreed || (isReady && !isAnnounced)) {
      SharingProto.Hello.Builder hello =
          state
              .answerToSend()
              .toProto()
              .setFormat(isSwitched || isReady ? DIGEST_FORMAT : 1)
              .setProbe(isProbed ? state.probeRevision() : 0);
      ledgerClient.send(sharing.other(), List.of(message(Envelope.of(hello))));
      isAnnounced = isReady;
    }
    if (isAgreed) {
      ledgerClient.switchToDigests(sharing.other());
      isSwitched = true;
      LOG.info("chain {}: the ledger holds only digests of changes from now on", sharing.other());
    }
    probeRevision = state.probeRevision();
    answeredRevision = state.answerToSend().revision();
    helloRevision = state.helloRevision();
    polledMillis = now;
  }

  /**
   * Returns whether more changes may be sent. The number of messages that await a receipt must be
   * below its limit, and there must be space for more payloads: in this node's payload store if the
   * ledger holds only digests, and otherwise within etcd's quota.
   */
  boolean hasCapacity(LinkState link) throws IOException {
    if (isSwitched) {
      return link.unconfirmed() < DIGESTS_UNCONFIRMED_MAX
          && ledgerClient.payloads().orElseThrow().bytes(sharing.other())
              < PayloadStore.WINDOW_BYTES;
    }
    return link.unconfirmed()
            < (link.hasContracts() ? CALLS_UNCONFIRMED_MAX : BATCHES_UNCONFIRMED_MAX)
        && !sharing.capacity().isNearlyFull();
  }

  /**
   * Moves the {@link Bookmark} without sending a message. Like the {@code send} methods, it returns
   * false and writes nothing if another node has moved the bookmark.
   */
  boolean moveBookmark(Bookmark next) throws IOException {
    return send(next, List.of());
  }

  boolean send(Bookmark next, Rules declared) throws IOException {
    return send(next, List.of(message(Envelope.of(declared))));
  }

  /**
   * Sends a batch and moves the {@link Bookmark}, or returns false if another node has moved it. If
   * the rules only receive changes, nothing is sent. Between two clusters, the first empty batch
   * after a batch with changes requests a receipt, so that the nodes can soon delete the payloads
   * that they store.
   */
  boolean send(Bookmark next, Rules rules, Batch batch) throws IOException {
    if (rules.kind() == Rules.Kind.CONTRACT) {
      return send(next, contractMessages(rules, batch));
    }
    if (!rules.isSending()) {
      return moveBookmark(next);
    }
    LedgerMessage message = message(Envelope.of(batch));
    boolean isHeartbeat = batch.changes().isEmpty();
    boolean isSent;
    if (isHeartbeat && isReceiptDue) {
      isSent = ledgerClient.sendForReceipt(sharing.other(), savedBookmark, next.toBytes(), message);
    } else if (!isHeartbeat && isSwitched) {
      isSent = ledgerClient.sendDigest(sharing.other(), savedBookmark, next.toBytes(), message);
      isLastSendDigest = isSent;
    } else {
      isSent =
          ledgerClient.sendFrom(sharing.other(), savedBookmark, next.toBytes(), List.of(message));
    }
    isReceiptDue = !isHeartbeat || !isSent;
    return onSent(isSent, next);
  }

  private boolean send(Bookmark next, List<LedgerMessage> messages) throws IOException {
    return onSent(
        ledgerClient.sendFrom(sharing.other(), savedBookmark, next.toBytes(), messages), next);
  }

  private boolean onSent(boolean isSent, Bookmark next) {
    if (isSent) {
      savedBookmark = next.toBytes();
      savedMillis = ledgerClient.clock().millis();
    }
    return isSent;
  }

  private List<LedgerMessage> contractMessages(Rules rules, Batch batch) {
    return batch.changes().stream()
        .filter(change -> change.kind() != Change.Kind.REFUSED)
        .map(change ->
            new LedgerMessage(
                ledgerClient.rsm().asAddress(),
                rules.contract(),
                rules.gas(),
                ContractCodec.encode(change)))
        .toList();
  }

  private LedgerMessage message(Bytes payload) {
    return new LedgerMessage(
        ledgerClient.rsm().asAddress(), sharing.other().asAddress(), 0, payload);
  }
}
