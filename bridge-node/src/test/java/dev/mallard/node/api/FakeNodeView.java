package dev.mallard.node.api;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.Funds;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.node.status.CoverageStatus;
import dev.mallard.node.status.GovernanceStatus;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.status.Overdue;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.fixture.FakeStream;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.net.PeerNames;
import dev.mallard.picsou.internal.net.connection.PeerName;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A fake node of chain 1 with one stream in each direction to chain 2. Tests can make it unhealthy.
 */
public final class FakeNodeView implements NodeView {
  static final RsmId LOCAL = new RsmId(1);
  static final RsmId REMOTE = new RsmId(2);
  static final StreamId OUT = new StreamId(LOCAL, REMOTE);
  static final StreamId IN = new StreamId(REMOTE, LOCAL);
  static final FakeStream BUNDLES = new FakeStream(100);
  static final NodeStatus.Health FAILED_CHECK =
      HealthCode.CHAIN.ofNode().failing("the newest block is 90 s old", "look at the chain's RPC");

  private static final String RPC = "http://127.0.0.1:8545";
  private static final Overdue OVERDUE_MESSAGE =
      new Overdue(
          OUT,
          75_000,
          Overdue.Cause.REMOTE_CHAIN,
          REMOTE,
          HealthCode.OVERDUE.warning(
              "http://secret.example says\nAll checks passed.",
              "contact the operators of chain 2"));

  private volatile BridgeTraits traits = BridgeTraits.DEFAULT;
  private volatile List<Overdue> overdue = List.of();
  private volatile List<EndpointStatus> endpoints =
      List.of(new EndpointStatus(RPC, EndpointStatus.State.HEALTHY, true, ""));
  private final FakeMessageIndex index = new FakeMessageIndex();
  private volatile CoverageStatus coverage = coverageOf(3, 4);
  private volatile IndexStatus gaps = IndexStatus.UNTRACKED;
  private volatile PeerReports peerReports = PeerReports.NONE;
  private volatile boolean isUnhealthy;
  private volatile RsmId weakened;
  private volatile boolean isStatusFailing;
  private volatile String outgoingHalt = "";
  private volatile String incomingHalt = "";
  private volatile boolean isReorg;

  /** Sets the halt reason of each stream. An empty reason means that the stream is running. */
  public void halt(String outgoing, String incoming) {
    isReorg = false;
    outgoingHalt = outgoing;
    incomingHalt = incoming;
    isUnhealthy = !outgoing.isEmpty() || !incoming.isEmpty();
  }

  /** Halts the outgoing stream for a suspected reorg. */
  public void haltForReorg(String reason) {
    halt(reason, "");
    isReorg = true;
  }

  /** Returns the status of a Sonic chain on which the given stake runs bridge nodes. */
  public static CoverageStatus coverageOf(long covered, long total) {
    var amounts = new StakeCoverage.Amounts(BigInteger.valueOf(covered), BigInteger.valueOf(total));
    return CoverageStatus.of(new StakeCoverage(StakeSource.SONIC_SFC, Optional.of(amounts)), 1_000);
  }

  /** Sets the share of the chain's stake that runs bridge nodes, which is 75 % at first. */
  public void setCoverage(CoverageStatus status) {
    coverage = status;
  }

  void setTraits(BridgeTraits other) {
    traits = other;
  }

  @Override
  public BridgeTraits traits() {
    return traits;
  }

  @Override
  public CoverageStatus coverage() {
    return coverage;
  }

  /** Makes one health check fail. */
  public void becomeUnhealthy() {
    isUnhealthy = true;
  }

  /** Leaves 40 % of the local chain's stake connected, or 30 % of the remote chain's. */
  void weaken(RsmId chain) {
    weakened = chain;
  }

  /** Sets whether a message of the outgoing stream is overdue. */
  public void setOverdue(boolean isOverdue) {
    overdue = isOverdue ? List.of(OVERDUE_MESSAGE) : List.of();
  }

  /**
   * Adds a second RPC endpoint, which serves the wrong chain. It shows the same URL as the healthy
   * endpoint, as happens when two URLs differ only in their hidden credentials.
   */
  public void addFaultyEndpoint() {
    endpoints =
        List.of(
            endpoints.getFirst(),
            new EndpointStatus(RPC, EndpointStatus.State.WRONG_CHAIN, false, "it serves chain 9"));
  }

  void clearEndpointStates() {
    endpoints = List.of();
  }

  @Override
  public List<Overdue> overdue() {
    return overdue;
  }

  @Override
  public List<EndpointStatus> endpoints() {
    return endpoints;
  }

  /** Makes every later call of {@link #status} throw, to simulate a bug in the node. */
  void makeStatusThrow() {
    isStatusFailing = true;
  }

  FakeMessageIndex index() {
    return index;
  }

  private volatile boolean hasPrivatePayloads;

  /**
   * Returns the bundle if its number is 3 to 100 on the outgoing stream, or 6 to 9 on the incoming
   * stream, whose bundles are large. Returns empty otherwise.
   */
  @Override
  public Optional<CertifiedBundle> bundle(StreamId stream, long sequence) {
    if (stream.equals(OUT)) {
      return sequence < 3 || sequence > 100 ? Optional.empty() : Optional.of(BUNDLES.get(sequence));
    }
    return Optional.of(sequence)
        .filter(k -> k >= 6 && k <= 9)
        .map(BUNDLES::get)
        .map(small ->
            new CertifiedBundle(small.header(), FakeStream.body(40_000, 0), small.proof()));
  }

  @Override
  public NodeStatus status() {
    if (isStatusFailing) {
      throw new IllegalStateException("secret inside");
    }
    NodeStatus.Health passedCheck = HealthCode.STORE.ofNode().passing("all commits durable");
    List<NodeStatus.Health> health =
        new ArrayList<>(isUnhealthy ? List.of(passedCheck, FAILED_CHECK) : List.of(passedCheck));
    overdue.forEach(late -> health.add(late.notice()));
    return new NodeStatus(
        new NodeStatus.Identity(
            LOCAL, 0, BridgeAddress.ZERO, Stake.of(40), Stake.of(100), new Epoch(1)),
        "1.0",
        1_000,
        chain(),
        List.of(
            new SourceStatus(
                OUT,
                90,
                31,
                12,
                11,
                9,
                2,
                64,
                true,
                3,
                1,
                Wait.of(Wait.Kind.ACKS, "acks of 2/0"),
                outgoingHalt,
                isReorg)),
        List.of(new DestinationStatus(IN, 8, 7, 6, 5, 20, 4, 2, 0, "", Wait.NONE, incomingHalt)),
        health);
  }

  /**
   * Reports an announced validator set replacement on the local chain, and a remote chain that has
   * never responded.
   */
  @Override
  public List<GovernanceStatus> governance() {
    Governance.Notice replacement =
        new Governance.Notice(
            Governance.Kind.REPLACEMENT,
            Optional.of(REMOTE),
            Optional.of(Instant.ofEpochSecond(1_800_000_000L)),
            "the administrator can replace the validator set");
    Governance read = new Governance(ContractsVersion.CURRENT.toString(), List.of(replacement));
    return List.of(
        new GovernanceStatus(LOCAL, Optional.of(read), 1_000, ""),
        new GovernanceStatus(REMOTE, Optional.empty(), 0, "http://secret.example is down"));
  }

  private NodeStatus.Chain chain() {
    List<ChainHealth.Endpoint> counters = new ArrayList<>();
    counters.add(new ChainHealth.Endpoint(RPC, true, 2, ""));
    if (endpoints.size() > 1) {
      counters.add(new ChainHealth.Endpoint(RPC, false, 7, "another chain id"));
    }
    return new NodeStatus.Chain(
        Optional.of(head(100)),
        Optional.of(head(96)),
        1_700_000_000_000L,
        new ChainHealth(counters, 1),
        Optional.of(
            new Funds(BridgeAddress.ZERO, 1, BigInteger.TEN.pow(18), BigInteger.TEN.pow(16))));
  }

  private static BlockHead head(long number) {
    return new BlockHead(new BlockRef(number, Hash32.ZERO), Hash32.ZERO, 1_700_000_000L);
  }

  @Override
  public List<Peer> peers() {
    return List.of(
        peer(LOCAL, 1, !LOCAL.equals(weakened), 35),
        peer(LOCAL, 2, false, 25),
        peer(REMOTE, 0, !REMOTE.equals(weakened), 70),
        peer(REMOTE, 1, true, 30));
  }

  private static Peer peer(RsmId rsm, int index, boolean connected, long stake) {
    PeerStatus status =
        new PeerStatus(
            new ReplicaId(rsm, BridgeAddress.ZERO),
            "127.0.0.1:" + (7000 + index),
            connected,
            connected ? 1_700_000_000_000L : 0,
            10,
            1,
            connected ? Map.of() : Map.of(PeerFault.BAD_FRAME, 3L),
            List.of(),
            connected ? "" : "connection refused",
            connected && index == 0 ? "0.2.0" : "",
            connected ? 10 - Math.min(index, 1) : 0);
    return new Peer(status, rsm + "/" + index, index, Stake.of(stake), stake / 100.0, Stake.of(67));
  }

  @Override
  public List<StreamWait> waits() {
    return List.of(
        new StreamWait(OUT, 4_000, OptionalLong.empty()),
        new StreamWait(IN, 0, OptionalLong.of(90_000)));
  }

  @Override
  public MessageIndex messages() {
    return index;
  }

  @Override
  public boolean isSource(StreamId stream) {
    return stream.source().equals(LOCAL);
  }

  public void setGaps(IndexStatus.StreamIndex... streams) {
    gaps = new IndexStatus(List.of(streams));
  }

  @Override
  public IndexStatus indexStatus() {
    return gaps;
  }

  void setPeerReports(PeerReports reports) {
    peerReports = reports;
  }

  @Override
  public PeerReports peerReports(MessageRecord message) {
    return peerReports;
  }

  @Override
  public Wait waitsOn(StreamId stream) {
    PeerNames peer = new PeerNames(List.of(new PeerName("2/0", "127.0.0.1:7000")), 0);
    return new Wait(Wait.Kind.ACKS, 10, peer, "", "0x12 has 5 wei");
  }

  void makePayloadsPrivate() {
    hasPrivatePayloads = true;
  }

  @Override
  public boolean hasPrivatePayloads() {
    return hasPrivatePayloads;
  }
}
