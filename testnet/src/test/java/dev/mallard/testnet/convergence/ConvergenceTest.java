package dev.mallard.testnet.convergence;

import dev.mallard.fixture.Seeds;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mixes messages of every kind with outages, a missing quorum, lost data folders and late joiners,
 * on three nodes for each of two chains. The nodes run in the test's JVM, and are compared with the
 * chains' events.
 *
 * <ul>
 *   <li>At each poll, no node may report a false final state. Nor may it call a message pending or
 *       unsent that ended before the node started.
 *   <li>While receipts cannot be certified, no node may call an executed message overdue, in its
 *       status or in a quote.
 *   <li>Once no entry is in flight, every node must show each entry's state, transactions and block
 *       times, in listings and by ID. It must find each transfer by transaction and by account, and
 *       have no gaps.
 * </ul>
 *
 * <p>The seed chooses the order of the messages, their later steps and the faults. It does not fix
 * the nodes' timing. Nodes shut down gracefully, the validator sets stay the same, and no chain
 * prunes. {@code -Dconvergence.seconds} (180) limits each wait for agreement.
 */
final class ConvergenceTest {
  private static final long SEED = Seeds.one(1);

  /**
   * The validators' stakes. The first validator alone can form a quack and deliver, but a
   * certificate needs one more validator.
   */
  private static final List<Integer> STAKES = List.of(40, 30, 30);

  private static final int WAVES = 4;

  /**
   * How long a message must have been overdue before the test checks the nodes' warnings. Nodes
   * warn after a minute. The further 10 s leave time for the other chain's nodes, which check every
   * 5 s.
   */
  private static final long OVERDUE_SECONDS = 70;

  private final Random random = new Random(SEED);
  private TwoChains bridge;
  private Users users;
  private Auditor auditor;

  @BeforeEach
  void create(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temp) {
    bridge = new TwoChains(temp);
    users = new Users(bridge);
    auditor = new Auditor(bridge);
  }

  @AfterEach
  void stop() {
    bridge.close();
  }

  @Test
  @Tag("system")
  void everyNodeAgreesWithTwoEvmChains() throws IOException {
    bridge.startAnvils();
    run();
  }

  @Test
  @Tag("clients")
  void everyNodeAgreesWithAlgorandAndAnEvmChain() throws IOException {
    bridge.startAnvilAndAlgod();
    run();
  }

  private void run() throws IOException {
    TwoChains.log("seed " + SEED);
    bridge.connect(List.of(STAKES, STAKES));
    try (var _ = auditor) {
      executeWithoutReceipts();
      List<Users.Order> orders = users.everyKind(random);
      for (int wave = 0; wave < WAVES; wave++) {
        // The third validators join late: their nodes first start after the first wave.
        if (wave > 0) {
          changeOutages(/* mayLoseFolder= */ true);
        }
        users.advance(users.open().stream().filter(_ -> random.nextBoolean()).toList());
        users.send(
            orders.subList(wave * orders.size() / WAVES, (wave + 1) * orders.size() / WAVES));
        auditor.awaitQuiet();
      }
      startAll();
      for (TestChain chain : bridge.chains) {
        users.send(chain, Users.Kind.PAYOUT_RELEASED);
        users.send(chain, Users.Kind.REFUND_RELEASED);
      }
      auditor.awaitAgreement("with open messages");

      // The nodes that stop here have seen the delayed payouts and failed messages, but will miss
      // the releases, retries and claims that resolve them.
      changeOutages(/* mayLoseFolder= */ false);
      while (!users.open().isEmpty()) {
        users.advance(users.open());
        auditor.awaitQuiet();
      }
      users.assertCourses();
      for (TestChain chain : bridge.chains) {
        List<TestNode> witnesses =
            bridge.nodesOf(chain).stream().filter(TestNode::isCurrent).toList();
        witnesses.get(random.nextInt(witnesses.size())).loseFolder();
      }
      startAll();
      auditor.awaitAgreement("at the end");
    }
  }

  /**
   * Runs one chain without a quorum, so that it executes transfers but cannot certify their
   * receipts.
   */
  private void executeWithoutReceipts() throws IOException {
    TestChain source = bridge.chains.get(Math.floorMod(SEED, 2));
    StreamId stream = source.outgoing();
    List<TestNode> receivers = bridge.nodesOf(bridge.chain(stream.destination()));
    auditor.start(bridge.nodesOf(source).get(0));
    auditor.start(bridge.nodesOf(source).get(1));
    auditor.start(receivers.getFirst());
    users.send(source, Users.Kind.PAID);
    Facts failed = bridge.oracle.of(users.send(source, Users.Kind.FAILED));
    auditor.await("the transfers are executed", () -> failed.executed != null);
    auditor.await(
        "the receipts are overdue",
        () ->
            receivers
                .getFirst()
                .overdue(stream.reverse())
                .filter(warning -> warning.path("waitedSeconds").asLong() >= OVERDUE_SECONDS)
                .isPresent());
    auditor.checkNotOverdue(stream);
    auditor.start(receivers.get(1));
  }

  /**
   * On each chain, picks one of the two validators with little stake at random and stops its node,
   * perhaps deleting its data folder. The other small validator's node is started.
   */
  private void changeOutages(boolean mayLoseFolder) throws IOException {
    for (TestChain chain : bridge.chains) {
      List<TestNode> small = new ArrayList<>(bridge.nodesOf(chain).subList(1, STAKES.size()));
      Collections.shuffle(small, random);
      auditor.start(small.getFirst());
      small.getLast().close();
      if (mayLoseFolder && random.nextInt(3) == 0) {
        small.getLast().loseFolder();
      }
    }
  }

  private void startAll() throws IOException {
    for (TestNode node : bridge.nodes) {
      auditor.start(node);
    }
  }
}
