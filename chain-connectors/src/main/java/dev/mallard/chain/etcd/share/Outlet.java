package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdMembers;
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
 * A {@link Capture}'s way into the ledger: the bookmark that it left there, the format of the
 * stream, and how much may wait for a receipt. One thread.
 */
final class Outlet {
  private static final Logger LOG = LoggerFactory.getLogger(Outlet.class);

  /** The format with digests in the ledger. */
  private static final long DIGESTS = 2;

  // With so many messages that no receipt covers, changes wait in etcd's history ([G-4]).
  private static final int DIGESTS_UNCONFIRMED_MAX = 2_048;
  private static final int BATCHES_UNCONFIRMED_MAX = 96;
  private static final int CALLS_UNCONFIRMED_MAX = 2_048;

  private static final long UPGRADE_POLL_MILLIS = 2_000;

  private final Sharing sharing;
  private final LedgerDesk desk;
  private final EtcdMembers members;

  /** The feed is further if there was nothing to send. */
  private Bytes saved = Bytes.EMPTY;

  private long savedMillis;
  private boolean isSwitched;
  private boolean isAnnounced;
  private boolean isDigestLast;
  private boolean isReceiptDue = true;
  private long polledMillis;
  private long helloAt = -1;
  private long probeAt;

  Outlet(Sharing sharing) {
    this.sharing = sharing;
    this.desk = sharing.desk();
    this.members = new EtcdMembers(sharing.ledger(), desk);
  }

  /** Right after a digest the block that this node has written will do. */
  LinkState link() throws IOException {
    boolean isRecent = isDigestLast;
    isDigestLast = false;
    return isRecent ? desk.recentLink(sharing.other()) : desk.link(sharing.other());
  }

  /** Adopts the ledger's bookmark; false if another node has moved it. */
  boolean resume(LinkState link) {
    boolean isOwn = link.bookmark().equals(saved);
    saved = link.bookmark();
    return isOwn;
  }

  Bookmark bookmark() {
    return Bookmark.read(saved);
  }

  /** When this node last moved the bookmark. */
  long savedMillis() {
    return savedMillis;
  }

  /**
   * Tells another cluster when all nodes here support digests, and switches once it has said the
   * same. The switch is announced again, since an older node there ignores a hello.
   */
  void negotiate(Sharing.State state, long now) throws IOException {
    boolean isProbed = state.probeAt() != probeAt;
    boolean isDue =
        state.helloAt() != helloAt || Math.abs(now - polledMillis) >= UPGRADE_POLL_MILLIS;
    if (!isProbed && (isSwitched || !isDue)) {
      return;
    }
    isSwitched = desk.digestsFrom(sharing.other()).isPresent();
    boolean isReady = !isSwitched && desk.payloads().isPresent() && members.isUpgraded();
    boolean isAgreed = isReady && state.theirFormat() >= DIGESTS;
    if (isProbed || isAgreed || (isReady && !isAnnounced)) {
      desk.send(
          sharing.other(), List.of(message(Envelope.hello(isSwitched || isReady ? DIGESTS : 1))));
      isAnnounced = isReady;
    }
    if (isAgreed) {
      desk.switchToDigests(sharing.other());
      isSwitched = true;
      LOG.info("chain {}: the ledger holds only digests of changes from now on", sharing.other());
    }
    probeAt = state.probeAt();
    helloAt = state.helloAt();
    polledMillis = now;
  }

  /** Whether more changes may be sent. Payloads in the ledger must not exhaust its quota. */
  boolean hasRoom(LinkState link) throws IOException {
    if (isSwitched) {
      return link.unconfirmed() < DIGESTS_UNCONFIRMED_MAX
          && desk.payloads().orElseThrow().bytes(sharing.other()) < PayloadStore.WINDOW_BYTES;
    }
    return link.unconfirmed()
            < (link.hasContracts() ? CALLS_UNCONFIRMED_MAX : BATCHES_UNCONFIRMED_MAX)
        && !sharing.capacity().isShort();
  }

  /**
   * This and the following return false, and send nothing, if another node has moved the bookmark.
   */
  boolean move(Bookmark next) throws IOException {
    return send(next, List.of());
  }

  boolean send(Bookmark next, Rules declared) throws IOException {
    return send(next, List.of(message(Envelope.of(declared))));
  }

  /** The first heartbeat after changes asks for a receipt, so that no node keeps them for long. */
  boolean send(Bookmark next, Rules rules, Batch batch) throws IOException {
    if (rules.kind() == Rules.Kind.CONTRACT) {
      return send(next, calls(rules, batch));
    }
    if (!rules.isSending()) {
      return move(next);
    }
    LedgerMessage message = message(Envelope.of(batch));
    boolean isHeartbeat = batch.changes().isEmpty();
    boolean isSent;
    if (isHeartbeat && isReceiptDue) {
      isSent = desk.sendForReceipt(sharing.other(), saved, next.toBytes(), message);
    } else if (!isHeartbeat && isSwitched) {
      isSent = desk.sendDigest(sharing.other(), saved, next.toBytes(), message);
      isDigestLast = isSent;
    } else {
      isSent = desk.sendFrom(sharing.other(), saved, next.toBytes(), List.of(message));
    }
    isReceiptDue = !isHeartbeat || !isSent;
    return onSent(isSent, next);
  }

  private boolean send(Bookmark next, List<LedgerMessage> messages) throws IOException {
    return onSent(desk.sendFrom(sharing.other(), saved, next.toBytes(), messages), next);
  }

  private boolean onSent(boolean isSent, Bookmark next) {
    if (isSent) {
      saved = next.toBytes();
      savedMillis = desk.clock().millis();
    }
    return isSent;
  }

  private List<LedgerMessage> calls(Rules rules, Batch batch) {
    return batch.changes().stream()
        .filter(change -> change.kind() != Change.Kind.REFUSED)
        .map(change ->
            new LedgerMessage(
                desk.rsm().asAddress(),
                rules.contract(),
                rules.gas(),
                ContractCodec.encode(change)))
        .toList();
  }

  private LedgerMessage message(Bytes payload) {
    return new LedgerMessage(desk.rsm().asAddress(), sharing.other().asAddress(), 0, payload);
  }
}
