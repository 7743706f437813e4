package dev.mallard.node.routine;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.InboxState;
import dev.mallard.node.status.GovernanceStatus;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether this node can vouch for a remote chain's payouts. An accumulator covers all
 * earlier entries. So if the Inbox's accumulator is that of a bundle whose certificate this node
 * has verified, every payout so far stems from a certified entry, or is void after a rewind.
 */
record StreamVerifier(ChainConnector chain, NodeView view) {
  private static final Set<Governance.Kind> RECOVERY =
      Set.of(Governance.Kind.REPLACEMENT, Governance.Kind.REWIND);

  /**
   * Returns why no payout from a remote chain may be released at present, or empty if this node has
   * verified everything that the Inbox has accepted from it.
   */
  Optional<String> objection(RsmId remote, ChainHeads heads) throws IOException {
    StreamId incoming = new StreamId(remote, chain.rsm());
    Optional<String> sign = forgerySign(incoming, view.status(), view.governance());
    if (sign.isPresent()) {
      return sign;
    }
    for (BlockHead head : Stream.of(heads.finalized(), heads.latest()).distinct().toList()) {
      InboxState inbox = chain.inbox(incoming, head.ref());
      Optional<BundleHeader> bundle =
          view.bundle(incoming, inbox.sequence()).map(CertifiedBundle::header);
      if (bundle.isEmpty()) {
        return Optional.of(
            "the Inbox has accepted bundle "
                + inbox.sequence()
                + ", which this node has not verified");
      }
      if (bundle.get().lastIndex() != inbox.count()
          || !bundle.get().accAfter().equals(inbox.acc())) {
        return Optional.of("the Inbox contradicts the certified bundle " + inbox.sequence());
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a reason to distrust a stream's payouts, such as a failing forgery check, a halt or a
   * recovery in progress. The reverse stream's checks count too, because a forged transfer can
   * provoke a genuine refund.
   */
  static Optional<String> forgerySign(
      StreamId incoming, NodeStatus status, List<GovernanceStatus> governance) {
    if (status.destinations().stream().noneMatch(served -> served.stream().equals(incoming))) {
      return Optional.of("this node does not serve the stream");
    }
    Set<String> streams = Set.of(incoming.toString(), incoming.reverse().toString());
    for (NodeStatus.Health check : status.health()) {
      if (check.is(HealthCode.FORGERY, HealthCode.FORGERY_RESTORED, HealthCode.STREAM_HALTED)
          && check.stream().filter(streams::contains).isPresent()) {
        return Optional.of("the health check \"" + check.component() + "\" fails");
      }
    }
    Optional<Governance> local =
        governance.stream()
            .filter(polled -> polled.chain().equals(incoming.destination()))
            .filter(GovernanceStatus::isCurrent)
            .flatMap(polled -> polled.governance().stream())
            .findFirst();
    if (local.isEmpty()) {
      return Optional.of("this node has no current view of its chain's governance");
    }
    return local.get().notices().stream()
        .filter(notice -> RECOVERY.contains(notice.kind()))
        .filter(notice -> notice.remote().stream().allMatch(incoming.source()::equals))
        .map(Governance.Notice::text)
        .findFirst();
  }
}
