package dev.mallard.chain.algorand;

import static dev.mallard.chain.algorand.RemoteStream.INCOMING;

import dev.mallard.chain.algorand.internal.algod.RecordedAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.transactions.calls.CertificateVerifier;
import dev.mallard.chain.kit.Submissions;
import java.io.IOException;
import java.time.Instant;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;

/**
 * Gives each test a deployment of its own and a connector, on a real algod or on its recorded
 * responses. What others do on the chain runs only in a recording, so all assertions must go
 * through the connector.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RecordedScenario {
  static final String RECORDING = "connector";

  RecordedAlgod server;
  TestBridge bridge;
  Deployment deployment;
  RemoteStream remote;
  AlgorandConnector connector;
  Submissions submissions;
  Views views;
  private String test;
  private int steps;
  long startRound;
  Instant now;

  interface Action {
    void run() throws IOException;
  }

  /** Returns the server for one test. */
  abstract RecordedAlgod server() throws IOException;

  /** Deploys a bridge. Only a recording calls this. */
  abstract TestBridge deploy() throws IOException;

  /** Returns the hash of all programs that the recording depends on. */
  static String programsHash() {
    Stream<Bytes> applications =
        Stream.of(
                CompiledApp.OUTBOX,
                CompiledApp.INBOX,
                CompiledApp.REGISTRY,
                CompiledApp.TOKEN_BRIDGE)
            .flatMap(app -> Stream.of(app.programs().approval(), app.programs().clearState()));
    Stream<Bytes> accounts =
        Stream.of(CertificateVerifier.ADDRESS.bytes(), Deployment.NODE.account().address().bytes());
    return Sha512t256.hash("", Stream.concat(applications, accounts).toArray(Bytes[]::new))
        .toHexString();
  }

  @BeforeEach
  final void open(TestInfo info) throws IOException {
    server = server();
    server.tamper((path, body) -> body);
    test = info.getTestMethod().orElseThrow().getName();
    steps = 0;
    deployment =
        Deployment.parse(
            server.value(
                test,
                () -> {
                  bridge = deploy();
                  return Deployment.connect(bridge).text();
                }));
    server.step(test);
    remote = new RemoteStream(deployment.inbox());
    now = Instant.EPOCH;
    restart();
    now = Instant.ofEpochSecond(views.head().timestampSeconds());
    startRound = views.round();
  }

  /** Replaces the connector by one that knows nothing but the stored bundles. */
  final void restart() {
    connector = open(deployment.options("", server.url()));
    connector.useStoredEntries(remote);
    submissions = new Submissions(connector.submitter(INCOMING));
    views = new Views(connector);
  }

  final AlgorandConnector open(AlgorandOptions options) {
    return Deployment.open(options, () -> now);
  }

  final void onChain(Action action) throws IOException {
    String step = test + " " + ++steps;
    String _ =
        server.value(
            step,
            () -> {
              action.run();
              return "";
            });
    server.step(step);
  }
}
