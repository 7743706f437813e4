package dev.mallard.node.health;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.spi.Notation;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Checks that this node is configured with the remote chain's real Inbox. The node cannot query
 * that chain, so it compares its setting with the Inbox that its peers sign for. A mismatch is
 * reported only if peers with more stake than can be Byzantine agree on a different address.
 */
public final class RemoteInboxCheck {
  private RemoteInboxCheck() {}

  /**
   * Returns a failing check if peers with more stake than can be Byzantine all sign for one Inbox
   * that differs from the configured one, and otherwise empty.
   *
   * @param configured the signing domain that {@code remote.inbox} configures
   * @param attesters the local or remote validator set by whose stakes the peers are weighted
   * @param notation the remote chain's notation
   */
  public static Optional<Health> problem(
      SigningDomain configured, StakeTable attesters, List<PeerStatus> peers, Notation notation) {
    Quorum quorum = new Quorum(attesters);
    Map<BridgeAddress, StakeTally> others = new HashMap<>();
    for (PeerStatus peer : peers) {
      OptionalInt index = attesters.indexOf(peer.id());
      if (index.isPresent()) {
        peer.signsFor().stream()
            .filter(domain -> domain.chain().equals(configured.chain()))
            .filter(domain -> !domain.equals(configured))
            .findFirst()
            .ifPresent(domain ->
                others
                    .computeIfAbsent(domain.inbox(), inbox -> quorum.newTally())
                    .add(index.getAsInt()));
      }
    }
    return others.entrySet().stream()
        .filter(other -> other.getValue().reaches(quorum.announcement()))
        .findFirst()
        .map(other -> problem(configured, other.getKey(), attesters.rsm(), notation));
  }

  private static Health problem(
      SigningDomain configured, BridgeAddress other, RsmId attesters, Notation notation) {
    SigningDomain ledger = SigningDomain.ofLedger(configured.chain());
    boolean isLedger =
        Stream.of(Protection.values())
            .anyMatch(own -> own.handshakeDomain(ledger).equals(configured));
    for (Protection theirs : Protection.values()) {
      if (isLedger && theirs.handshakeDomain(ledger).inbox().equals(other)) {
        return HealthCode.NET_PROTECTION
            .ofNode()
            .failing(
                "validators of " + chainLabel(attesters) + " have \"" + theirs.configName() + "\"",
                "set the same net.protection on all nodes, then restart");
      }
    }
    return HealthCode.REMOTE_INBOX
        .of(configured.chain())
        .failing(
            notation.address(configured.inbox())
                + ", but validators of "
                + chainLabel(attesters)
                + " sign for "
                + notation.address(other),
            "write inbox = \""
                + notation.address(other)
                + "\" below its [[remote]] if their operators confirm it, then run `mallard reload`");
  }
}
