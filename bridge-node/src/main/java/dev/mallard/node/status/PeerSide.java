package dev.mallard.node.status;

import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * A summary of this node's connections to the validators of one chain.
 *
 * @param isLocal whether it is this node's own chain, in which case {@code stake} and {@code
 *     connectedStake} include this node's own stake
 * @param peers the number of the chain's validators, excluding this node
 * @param quorum the stake that a certificate of this chain needs
 */
public record PeerSide(
    RsmId rsm,
    boolean isLocal,
    int peers,
    int connected,
    Stake stake,
    Stake connectedStake,
    Stake quorum) {

  private static final long SHARE_STEPS = 1_000_000;

  /**
   * Returns a summary for the local chain and for each chain that has a peer, ordered by chain id.
   */
  public static List<PeerSide> of(NodeStatus.Identity identity, List<NodeView.Peer> peers) {
    TreeSet<RsmId> rsms = new TreeSet<>();
    rsms.add(identity.rsm());
    peers.forEach(peer -> rsms.add(peer.status().id().rsm()));
    List<PeerSide> sides = new ArrayList<>();
    rsms.forEach(rsm -> sides.add(side(rsm, identity, peers)));
    return sides;
  }

  private static PeerSide side(RsmId rsm, NodeStatus.Identity identity, List<NodeView.Peer> all) {
    boolean isLocal = rsm.equals(identity.rsm());
    List<NodeView.Peer> peers =
        all.stream().filter(p -> p.status().id().rsm().equals(rsm)).toList();
    List<NodeView.Peer> up = peers.stream().filter(p -> p.status().connected()).toList();
    Stake own = isLocal ? identity.stake() : Stake.ZERO;
    Stake quorum = peers.isEmpty() ? own : peers.getFirst().quorum();
    return new PeerSide(
        rsm, isLocal, peers.size(), up.size(), sum(own, peers), sum(own, up), quorum);
  }

  private static Stake sum(Stake first, List<NodeView.Peer> peers) {
    return peers.stream().map(NodeView.Peer::stake).reduce(first, Stake::plus);
  }

  /**
   * Returns whether the connected validators have enough stake to certify their chain's bundles
   * ([CERT-2]).
   */
  public boolean hasQuorum() {
    return !stake.isZero() && connectedStake.isAtLeast(quorum);
  }

  /**
   * Returns whether the connected validators have enough stake for a quack ([QUACK-1]): u + 1,
   * where u is the total stake minus {@code quorum}.
   */
  public boolean canQuack() {
    return connectedStake.plus(quorum).compareTo(stake) > 0;
  }

  /**
   * Returns the connected share of the stake, from 0 to 1, rounded down to millionths. It is for
   * display; no threshold uses it.
   */
  public double connectedShare() {
    if (stake.isZero()) {
      return 0;
    }
    BigInteger steps =
        connectedStake.units().multiply(BigInteger.valueOf(SHARE_STEPS)).divide(stake.units());
    return steps.longValueExact() / (double) SHARE_STEPS;
  }

  /**
   * Returns whether the connected validators cannot certify the stream's bundles as its source, or
   * cannot acknowledge them as its destination.
   */
  public boolean blocks(StreamId stream) {
    return peers > 0
        && ((rsm.equals(stream.source()) && !hasQuorum())
            || (rsm.equals(stream.destination()) && !canQuack()));
  }

  /**
   * Replaces a running stream's health check by a warning, if this node reaches too few validators
   * of either chain to certify or acknowledge that stream's bundles. The check still passes,
   * because the {@code peers} checks decide readiness.
   */
  public static NodeStatus.Health withQuorum(NodeStatus.Health check, List<PeerSide> sides) {
    if (!check.is(HealthCode.STREAM)) {
      return check;
    }
    StreamId stream = StreamId.parse(check.stream().orElseThrow());
    return sides.stream()
        .filter(side -> side.blocks(stream))
        .findFirst()
        .map(side ->
            HealthCode.STREAM_NO_QUORUM
                .of(stream)
                .notice(
                    "no quorum: this node reaches too few validators of "
                        + ChainNames.chainLabel(side.rsm()),
                    "/v1/peers shows which are unreachable; messages wait while they are offline"))
        .orElse(check);
  }
}
