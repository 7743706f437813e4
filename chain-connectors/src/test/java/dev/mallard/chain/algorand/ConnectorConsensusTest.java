package dev.mallard.chain.algorand;

import static dev.mallard.chain.algorand.RemoteStream.INCOMING;
import static dev.mallard.chain.algorand.internal.app.TestRecipient.SUCCEED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Congestion;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.CertificateVerifier;
import dev.mallard.chain.kit.Eventually;
import dev.mallard.chain.kit.Submissions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the connector with its threads, on an algod that has a real pool and runs the consensus.
 */
@Tag("clients")
final class ConnectorConsensusTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @Test
  void deliveriesOverlapAndSurviveAKilledAlgod(@TempDir Path folder) throws Exception {
    try (DevAlgod algod = DevAlgod.startWithConsensus(folder);
        AlgodProcess process = new AlgodProcess(algod, folder)) {
      TestBridge bridge = Deployment.deploy(algod);
      Deployment deployment = Deployment.connect(bridge);
      try (AlgorandConnector connector =
          Deployment.open(deployment.options(algod.token(), algod.url()), InstantSource.system())) {
        run(deployment, connector, process);
      }
    }
  }

  @Test
  @Tag("AVM-2")
  void messagesAreAcceptedAndExecutedThroughACongestedPool(@TempDir Path folder) throws Exception {
    try (DevAlgod algod = Congestion.startAlgod(folder, 1)) {
      TestBridge bridge = Deployment.deploy(algod);
      Deployment deployment = Deployment.connect(bridge);
      Congestion.cause(algod, bridge.user());
      Transaction free = Transaction.pay(bridge.user(), bridge.user().address(), 0);
      assertThrows(
          AlgodException.Unreachable.class,
          () -> algod.send(free, free.withFee(TestBridge.ALGO)),
          "each transaction must pay for itself");
      RemoteStream remote = new RemoteStream(deployment.inbox());
      try (AlgorandConnector connector =
          Deployment.open(deployment.options(algod.token(), algod.url()), InstantSource.system())) {
        connector.useStoredEntries(remote);
        connector.onHeadHint(() -> {});
        Submissions submissions = new Submissions(connector.submitter(INCOMING));
        Views views = new Views(connector);

        for (int i = 0; i < 2; i++) {
          long index = remote.message(deployment.recipientAddress(), SUCCEED);
          assertTrue(submissions.mined(remote.delivery(index, index)).success());
          Eventually.is("the entry is settled", TIMEOUT, () -> views.settled().count() == index);
        }

        assertEquals(
            Map.of(1L, Outcome.EXECUTED, 2L, Outcome.EXECUTED),
            views.outcomesAfter(deployment.round()));
        assertEquals(1, algod.client().transactionParams().feePerByte());
        assertEquals(Deposits.ACCOUNT, bridge.balance(CertificateVerifier.ADDRESS));
      }
    }
  }

  @Test
  void aNodeNoticesTheEndOfCongestionOnAnIdleNetwork(@TempDir Path folder) throws Exception {
    try (DevAlgod algod = Congestion.startAlgod(folder, 2)) {
      Algod client = algod.client();
      Signer payer = algod.newAccount(10_000 * TestBridge.ALGO);
      Eventually.is(
          "congestion",
          TIMEOUT,
          () -> {
            Congestion.flood(client, payer);
            return client.transactionParams().feePerByte() > 0;
          });
      // Planning reads the price even without applications, and without a balance.
      Deployment absent = new Deployment(client.genesisHash(), 1_001, 1_002, 1_003, 1, 1_004);
      try (AlgorandConnector connector =
          Deployment.open(absent.options(algod.token(), algod.url()), InstantSource.system())) {
        for (int round = 0; client.transactionParams().feePerByte() > 0; round++) {
          assertTrue(round < 10, "algod still reports the former price");
          client.waitForBlockAfter(client.status().lastRound());
          boolean _ = connector.submitter(INCOMING).hasRecovered();
        }
      }
    }
  }

  private static void run(Deployment deployment, AlgorandConnector connector, AlgodProcess process)
      throws Exception {
    RemoteStream remote = new RemoteStream(deployment.inbox());
    for (int i = 0; i < 70; i++) {
      remote.message(deployment.recipientAddress(), SUCCEED);
    }
    AtomicInteger hints = new AtomicInteger();
    connector.useStoredEntries(remote);
    connector.onHeadHint(hints::incrementAndGet);
    DeliverySubmitter submitter = connector.submitter(INCOMING);
    Submissions submissions = new Submissions(submitter);
    Views views = new Views(connector);

    // The second delivery does not wait for the first. The settler executes what did not fit.
    long round = views.round();
    Submission.Sent first = submissions.sent(remote.delivery(1, 2));
    Submission.Sent second = submissions.sent(remote.delivery(3, 64));
    assertTrue(submissions.mined(first).success());
    assertTrue(submissions.mined(second).success());
    Eventually.is("64 entries settled", TIMEOUT, () -> views.settled().count() == 64);
    OutboxCursor cursor = views.readAll().end();

    Submission.Sent lost = submissions.sent(remote.delivery(65, 70));
    process.kill();
    // The first two calls may still return the last announced block.
    assertThrows(
        ChainUnavailableException.class,
        () -> {
          for (int i = 0; i < 3; i++) {
            var _ = connector.heads();
          }
        });
    process.restart();
    int hintsBefore = hints.get();
    Eventually.is(
        "the delivery is in a block",
        TIMEOUT,
        () -> submitter.check(lost) instanceof SubmissionStatus.Mined mined && mined.success());
    Eventually.is("a new-head notification", TIMEOUT, () -> hints.get() > hintsBefore);
    Eventually.is("70 entries settled", TIMEOUT, () -> views.settled().count() == 70);
    assertEquals(
        Collections.nCopies(70, Outcome.EXECUTED),
        List.copyOf(views.outcomesAfter(round).values()));
    assertEquals(1, views.read(cursor).entries().size(), "the last six entries share a receipt");
  }
}
