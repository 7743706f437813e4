package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdMembers;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.etcd.share.Clerk.NodeReporter;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.spi.IncomingStream;
import dev.mallard.fixture.Waiter;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the evidence that a promotion needs from the primary, or from the copy's node. */
@Tag("system")
final class QuietCheckTest extends TwoClusters {
  private static final BridgeAddress NODE = new RsmId(1_000_002).asAddress();
  private static final Duration PATIENT = Duration.ofMinutes(1);

  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private NodeReporter reporter;

  @BeforeEach
  void startMirror() throws IOException {
    start("a/", "b/");
    two.put("mallard/clerk", "a node");
    new EtcdMembers(two.sharing.ledger(), two.ledgerClient).register(NODE, new Endpoint("host", 1));
    reporter = new NodeReporter(two.sharing, NODE);
    warnings.clear();
  }

  /** Runs the check while repeating a step, and returns its refusal, or an empty text. */
  private String check(Duration timeout, Step step) throws Exception {
    FutureTask<String> check =
        new FutureTask<>(() -> {
          try {
            new QuietCheck(two.sharing, timeout, warnings::add).await(Duration.ZERO);
            return "";
          } catch (IOException refusal) {
            return refusal.getMessage();
          }
        });
    Thread.ofPlatform().daemon().start(check);
    Waiter.waitFor(
        "the check",
        PATIENT.multipliedBy(2),
        () -> {
          step.run();
          return check.isDone();
        });
    return check.get();
  }

  private void report(long held, long announced, boolean isConnected) throws IOException {
    long applied = two.ledgerClient.link(two.sharing.other()).accepted().bundles();
    reporter.round(
        _ -> Optional.of(new IncomingStream(applied + held, applied + announced, isConnected)));
  }

  @Test
  void aQuietPrimaryConfirmsTheCopyWithoutReports() throws Exception {
    assertEquals("", check(PATIENT, this::exchange));
    assertEquals(List.of(), warnings);
  }

  @Test
  void withoutThePrimaryTheReportsSufficeWithAWarning() throws Exception {
    assertEquals("", check(PATIENT, () -> report(0, 0, false)));
    assertTrue(warnings.getFirst().contains("has not confirmed"));
  }

  @Test
  void aNodeThatHoldsChangesPreventsThePromotion() throws Exception {
    String refusal =
        check(
            Duration.ofSeconds(6),
            () -> {
              // The ledger grows without any change, as it can while a delivery is stuck.
              two.ledgerClient.send(
                  two.sharing.other(), List.of(new LedgerMessage(NODE, NODE, 0, Bytes.of(1))));
              report(1, 1, false);
            });

    assertTrue(refusal.contains("[host:1] hold unapplied changes"), refusal);
  }

  @Test
  void aPrimaryThatAnswersButSendsNoChangesPreventsThePromotion() throws Exception {
    one.put("a/unsent", "x");
    LedgerSender heldUp = new LedgerSender(one.sharing);

    String refusal =
        check(
            Duration.ofSeconds(6),
            () -> {
              two.capture.step();
              two.relayTo(one);
              heldUp.negotiate(one.sharing.state(), 0);
              one.relayTo(two);
            });

    assertTrue(refusal.contains("has not reached its revision"), refusal);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, true, none",
    "0, 1, false, none",
    "0, 1, true, have not arrived",
    "1, 1, false, ] hold unapplied",
    "-1, 0, false, do not respond"
  })
  void reportsAreComparedWithTheLedger(
      long held, long announced, boolean isConnected, String expected) throws IOException {
    long probe = two.etcd.commit(new Transaction().put(two.sharing.probeKey(), "")).orElseThrow();
    report(held, announced, isConnected);

    String objection = NodeReports.read(two.sharing, probe).objection().orElse("none");

    assertTrue(objection.contains(expected), objection);
    assertTrue(
        NodeReports.read(two.sharing, probe + 1)
            .objection()
            .orElseThrow()
            .contains("do not respond"),
        "an earlier report does not count");
  }

  /** Nodes register in etcd themselves, so no handshake keeps out one of an unsupported release. */
  @Test
  void aNodeThatNeverReportsPreventsThePromotion() throws IOException {
    two.downgrade();
    long probe = two.etcd.commit(new Transaction().put(two.sharing.probeKey(), "")).orElseThrow();
    assertTrue(NodeReports.read(two.sharing, probe).objection().isPresent());
  }

  /** A primary that gets no probe still sends heartbeats. One may be in flight at the timeout. */
  @Test
  void heartbeatsNeitherConfirmNorPreventThePromotion() throws Exception {
    Duration inFlight = Duration.ofSeconds(4);
    NavigableMap<Long, Long> probeNanos = new TreeMap<>();

    String refusal =
        check(
            Duration.ZERO,
            () -> {
              long probe = two.sharing.state().probeRevision();
              if (probe == 0) {
                return;
              }
              if (probeNanos.putIfAbsent(probe, System.nanoTime()) == null) {
                one.now = one.now.plusSeconds(60);
                one.capture.step();
                one.relayTo(two);
              }
              boolean isHeld =
                  System.nanoTime() - probeNanos.firstEntry().getValue() < inFlight.toNanos();
              report(isHeld ? 1 : 0, 0, true);
            });

    assertEquals("", refusal);
    assertEquals(2, probeNanos.size(), "the quiet period follows the first probe");
    assertTrue(warnings.toString().contains("has not confirmed"), warnings.toString());
  }

  /** Answers ignore the limit on unconfirmed messages, so another owner must not get any. */
  @Test
  void aClusterWithoutAMirrorAnswersNoProbe() throws IOException {
    one.sharing.declare(Rules.of(Rules.Kind.NOTHING, List.of()));
    settle();

    two.etcd.commit(new Transaction().put(two.sharing.probeKey(), ""));
    exchange();

    assertTrue(one.sharing.state().answerToSend().probe() > 0);
    assertEquals(0, two.sharing.state().answer().probe());
  }
}
