package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdMember;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.fixture.Waiter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * A base class for tests with two real etcd clusters, which are emptied and connected before each
 * test.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TwoClusters {
  @AutoClose private EtcdMember first;
  @AutoClose private EtcdMember second;
  ClusterFixture one;
  ClusterFixture two;

  @BeforeAll
  void startMembers(@TempDir Path firstFolder, @TempDir Path secondFolder) throws Exception {
    first = EtcdMember.start(firstFolder, options());
    second = EtcdMember.start(secondFolder, options());
  }

  /** Returns extra command-line options for the etcd processes of both clusters. */
  List<String> options() {
    return List.of();
  }

  /** Declares {@code two} the copy of {@code one}, without relaying any message. */
  void declareMirror(String primaryPrefix, String copyPrefix) throws IOException {
    Mirror.start(
        one.sharing,
        two.sharing,
        List.of(new Share(Key.of(primaryPrefix), Key.of(copyPrefix), Share.Way.OUT)),
        true,
        true);
  }

  void start(String primaryPrefix, String copyPrefix) throws IOException {
    declareMirror(primaryPrefix, copyPrefix);
    settle();
  }

  /** Returns a promotion that is not given the primary. */
  static Promotion promotion(Sharing copy, Duration quiet, Promotion.Risk... accepted) {
    return new Promotion(copy, Optional.empty(), Set.of(accepted), quiet, _ -> {});
  }

  interface Step {
    void run() throws IOException;
  }

  /** Runs a promotion, and repeats a step of the nodes until it has ended. */
  static RecoveryPoint runWhile(Promotion promotion, Step step) throws Exception {
    FutureTask<RecoveryPoint> running = new FutureTask<>(promotion::run);
    Thread.ofPlatform().daemon().start(running);
    Waiter.waitFor(
        "the promotion",
        Duration.ofMinutes(2),
        () -> {
          step.run();
          return running.isDone();
        });
    if (running.state() == Future.State.FAILED
        && running.exceptionNow() instanceof IOException refusal) {
      throw refusal;
    }
    return running.get();
  }

  static RecoveryPoint promoteAtAnyRisk(Sharing copy) throws IOException {
    return promotion(copy, Duration.ZERO, Promotion.Risk.values()).run();
  }

  void putMany(String prefix, int keys) throws IOException {
    Transaction writes = new Transaction();
    IntStream.range(0, keys).forEach(i -> writes.put(Key.of(prefix + i), "v"));
    one.etcd.commit(writes);
  }

  @BeforeEach
  void connect(@TempDir Path folder) throws IOException {
    one = new ClusterFixture(first, 1, 2, folder.resolve("one"));
    two = new ClusterFixture(second, 2, 1, folder.resolve("two"));
    one.ledgerClient.connect(two.ledgerClient.table(), false);
    two.ledgerClient.connect(one.ledgerClient.table(), false);
  }

  @AfterEach
  void closeClusters() {
    one.close();
    two.close();
  }

  void settle() throws IOException {
    one.settleWith(two);
  }

  void exchange() throws IOException {
    one.exchangeWith(two);
  }
}
