package dev.mallard.testnet.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.client.NodeFigures;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.store.journal.StoreIdentity;
import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkFolder;
import dev.mallard.testnet.localnet.NetworkPlan;
import dev.mallard.testnet.localnet.NetworkStarter;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills real node processes under traffic, and checks before each restart that the node's store
 * backs every message that it had sent.
 *
 * <p>Nodes are killed at random instants, and at the instant when a peer receives a new statement
 * from them. Some kills hit a node with a slow disk, so that a message sent before its write
 * completes is always caught. Finally one node is partitioned from its peers, and all nodes are
 * shut down gracefully.
 */
@Tag("system")
final class NodeKillTest {
  /**
   * The number of rounds. Each has four kills with the normal disk and two with a slow disk, and
   * two more kills follow the last round.
   */
  private static final int ROUNDS = 2;

  /**
   * With these stakes the first chain can certify without its observer and any one node, while the
   * second chain has to wait for a killed node.
   */
  private static final String STAKES = "9,9,9,9,1/9,1";

  private static final String WITNESS_STAKE = "1";
  private static final int KILLS = 6 * ROUNDS + 2;
  private static final int INSTANT_MILLIS_MAX = 2_500;
  private static final long SEED = 20_261_123;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path temp = Path.of("");

  private final Random random = new Random(SEED);
  private final List<String> history = new ArrayList<>();
  private final long began = System.nanoTime();

  /** A node that the test kills and restarts repeatedly. */
  private record Victim(int side, int index, NetworkState.Node node, StreamId incoming) {
    ReplicaId id() {
      return new ReplicaId(incoming.destination(), BridgeAddress.fromHex(node.key()));
    }

    String name() {
      return node.process().name();
    }
  }

  /** The network, and the views of its messages and Inboxes with which each kill is checked. */
  private record Scene(LocalNetwork network, Witnesses witnesses, FinalInboxes chains) {}

  @Test
  @Tag("G-2")
  @Tag("G-3")
  @Tag("CERT-1")
  @Tag("RECV-2")
  @Tag("ACK-1")
  @Tag("CATCH-1")
  void whatLeftANodeOutlivesIt() throws IOException, InterruptedException {
    NetworkPlan plan = NetworkPlan.of(new NetworkFolder(temp.resolve("net")), STAKES);
    try (LocalNetwork network = NetworkStarter.start(plan, this::tell, begun -> {});
        TokenBridgeClient desk = TokenBridgeClient.open(network.state());
        FinalInboxes chains = FinalInboxes.open(network.state())) {
      SteadyTraffic traffic = new SteadyTraffic(desk);
      try (Witnesses witnesses = Witnesses.replaceLast(network)) {
        Scene scene = new Scene(network, witnesses, chains);
        for (int round = 0; round < ROUNDS; round++) {
          killThrice(scene, pair(network), round);
        }
        killAtAnInstant(scene, pair(network));
        cutOff(scene, victim(network, 0));
        traffic.stop();
        NodeWatch watch = new NodeWatch(network, node -> !node.stake().equals(WITNESS_STAKE));
        assertTrue(Await.until(PATIENCE, () -> isDone(watch, desk)), this::story);
      }
      checkChains(desk);
    }
    assertEquals(List.of(), NodeLogs.warningsOfTheStop(plan.folder()));
  }

  /**
   * Partitions the victim and heals it. The victim must belong to the chain that can certify
   * without any one node.
   */
  private void cutOff(Scene scene, Victim victim) throws IOException {
    StreamId outgoing = victim.incoming().reverse();
    new CutOffNode(
            scene.network(),
            scene.witnesses(),
            victim.side(),
            victim.index(),
            outgoing,
            this::story)
        .play();
    tell("cut off and healed " + victim.name());
  }

  /** Chooses a random victim on each chain. */
  private List<Victim> pair(LocalNetwork network) {
    return List.of(victim(network, 0), victim(network, 1));
  }

  /** Chooses a random node of a chain other than the last, whose place an observer has taken. */
  private Victim victim(LocalNetwork network, int side) {
    NetworkState.Side here = network.state().sides().get(side);
    NetworkState.Side there = network.state().sides().get(1 - side);
    int index = random.nextInt(here.nodes().size() - 1);
    StreamId incoming = new StreamId(new RsmId(there.chainId()), new RsmId(here.chainId()));
    return new Victim(side, index, here.nodes().get(index), incoming);
  }

  /**
   * Kills both victims three times: at a random instant, on a new statement, and on a new statement
   * while they run on a slow disk.
   */
  private void killThrice(Scene scene, List<Victim> pair, int round)
      throws IOException, InterruptedException {
    killAtAnInstant(scene, pair);
    killOnNews(scene, pair, round, "");
    restart(scene, pair, Optional.of(SlowDiskNode.class));
    killOnNews(scene, pair, round + 1, ", with a slow disk");
    restart(scene, pair, Optional.empty());
    for (Victim victim : pair) {
      assertTrue(Await.until(PATIENCE, () -> isReadyAgain(scene, victim)), this::story);
    }
  }

  private void killAtAnInstant(Scene scene, List<Victim> pair) throws IOException {
    awaitInstant();
    for (Victim victim : pair) {
      kill(scene, victim, "at a random instant");
    }
    restart(scene, pair, Optional.empty());
  }

  private void awaitInstant() {
    Duration wait = Duration.ofMillis(random.nextInt(INSTANT_MILLIS_MAX));
    long instant = System.nanoTime() + wait.toNanos();
    Await.until(wait, () -> System.nanoTime() >= instant);
  }

  private static void restart(Scene scene, List<Victim> pair, Optional<Class<?>> program)
      throws IOException {
    for (Victim victim : pair) {
      if (program.isPresent()) {
        scene.network().restartNode(victim.side(), victim.index(), program.get().getName());
      } else {
        scene.network().restartNode(victim.side(), victim.index());
      }
    }
  }

  private void killOnNews(Scene scene, List<Victim> pair, int turn, String how)
      throws IOException, InterruptedException {
    for (Victim victim : pair) {
      Heard.News news = (turn + victim.side()) % 2 == 0 ? Heard.News.ATTESTED : Heard.News.HELD;
      awaitNews(scene, victim, news);
      kill(scene, victim, "on news, " + news + how);
    }
  }

  /**
   * Waits until the victim makes a new statement of the given kind. A node may acknowledge, without
   * holding them, bundles that were executed while it was down. So only an ack of a bundle that is
   * newer than its reconnection tests its disk.
   */
  private void awaitNews(Scene scene, Victim victim, Heard.News news) throws InterruptedException {
    long beyond = 0;
    if (news == Heard.News.HELD) {
      Witnesses witnesses = scene.witnesses();
      assertTrue(Await.until(PATIENCE, () -> witnesses.isConnected(victim.id())), this::story);
      beyond = witnesses.heard().newestOf(victim.incoming().source());
    }
    assertTrue(
        scene.witnesses().heard().awaitNews(victim.id(), news, beyond, PATIENCE),
        () -> story() + "\n" + victim.name() + " says nothing new");
  }

  private void kill(Scene scene, Victim victim, String when) throws IOException {
    scene.network().killNode(victim.side(), victim.index());
    assertTrue(Await.until(PATIENCE, () -> scene.witnesses().isGone(victim.id())), this::story);
    Heard.Statements said = scene.witnesses().heard().of(victim.id());
    long executedFinal = scene.chains().executed(victim.side(), victim.incoming().source());
    KilledStore found = readKilled(scene.network(), victim);
    tell(
        String.format(
            Locale.ROOT,
            "killed %s %s: it had acknowledged up to %d, said it held up to %d, attested up to %d; its chain executed up to %d; its disk has %s",
            victim.name(),
            when,
            said.acknowledged(),
            said.held().isEmpty() ? 0 : said.held().last(),
            said.attested().isEmpty() ? 0 : said.attested().lastKey(),
            executedFinal,
            found));
    assertEquals(List.of(), found.missing(said, executedFinal), this::story);
  }

  private KilledStore readKilled(LocalNetwork network, Victim victim) throws IOException {
    Path data = network.folder().node(victim.name()).resolve("data");
    StreamId in = victim.incoming();
    StoreIdentity identity =
        new StoreIdentity(
            in.destination(),
            BridgeAddress.fromHex(victim.node().key()),
            List.of(in, in.reverse()));
    return KilledStore.read(data, temp.resolve("copy-" + history.size()), identity, in);
  }

  private boolean isReadyAgain(Scene scene, Victim victim) {
    LocalNetwork network = scene.network();
    assertTrue(
        network.process(victim.side(), victim.index()).isAlive(),
        () -> story() + "\n" + network.process(victim.side(), victim.index()).logTail());
    long acknowledged = scene.witnesses().heard().of(victim.id()).acknowledged();
    return network
        .api(victim.node())
        .figures()
        .filter(NodeFigures::ready)
        .flatMap(figures -> figures.destination(victim.incoming().toString()))
        .filter(destination -> destination.held() >= acknowledged)
        .isPresent();
  }

  private static boolean isDone(NodeWatch watch, TokenBridgeClient desk) {
    watch.refresh();
    try {
      for (StreamId stream : desk.streams()) {
        if (desk.sent(stream).size() != desk.executions(stream).size()) {
          return false;
        }
      }
    } catch (IOException away) {
      return false;
    }
    return watch.isQuiet();
  }

  private void checkChains(TokenBridgeClient desk) throws IOException {
    for (StreamId stream : desk.streams()) {
      List<Long> sent = desk.sent(stream);
      List<Long> expected = LongStream.rangeClosed(1, sent.size()).boxed().toList();
      assertEquals(expected, sent, this::story);
      assertEquals(
          expected,
          desk.executions(stream).stream().map(StreamEvidence.Execution::index).toList(),
          this::story);
      assertTrue(sent.size() >= KILLS, this::story);
    }
    for (SupplyEvidence supply : desk.supplies()) {
      assertTrue(supply.isConserved(), () -> supply + "\n" + story());
    }
  }

  private void tell(String event) {
    double seconds = (System.nanoTime() - began) / 1e9;
    history.add(String.format(Locale.ROOT, "%6.1f s %s", seconds, event));
  }

  private String story() {
    return "seed " + SEED + "\n" + String.join("\n", history);
  }
}
