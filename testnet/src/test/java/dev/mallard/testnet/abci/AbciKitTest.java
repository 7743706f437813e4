package dev.mallard.testnet.abci;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.cometbft.AbciConnector;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.chain.kit.VerifyingChain;
import dev.mallard.chain.kit.VerifyingConnectorKit;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.CometChain;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.CommandResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the ABCI connector against a real chain with one validator. Runs the connector test kit,
 * and adds cases with a Byzantine RPC.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
final class AbciKitTest extends VerifyingConnectorKit {
  private static final Pattern NODE = Pattern.compile("(?<=\"data\":\")[^\"]+");

  private AbciChain running;
  private AbciUnderTest link;
  private long otherId = 100;

  @BeforeAll
  void startChain(@TempDir Path folder) throws Exception {
    running = new AbciChain(7, "1", "100ms", folder);
    running.start(0);
  }

  @AfterAll
  void stopChain() {
    if (running != null) {
      running.close();
    }
  }

  @Override
  protected VerifyingChain open(Path folder) throws IOException {
    link = new AbciUnderTest(running, new RsmId(otherId++));
    return link;
  }

  @Test
  void goTestsOfTheChainPass() {
    String sources =
        Checkout.find("testnet/src/main/" + CometChain.PROGRAM.folder()).orElseThrow().toString();
    CommandResult tests =
        CommandResult.run(List.of("go", "-C", sources, "test", "-vet=off", "./..."));
    assertTrue(tests.isSuccess(), tests::output);
  }

  @Test
  void aLargeBlockSurvivesAKillAndIsReadInParts() throws Exception {
    link.send(300);
    running.kill(0);
    running.start(0);
    link.makeFinal();
    AbciConnector reader = running.connector(running.url(0));
    OutboxRead.Progress first = read(reader, reader.start(link.outgoing()));
    assertTrue(first.isLastOpen());
    assertEquals(300, read(reader, first.next()).next().count());
  }

  @Test
  void forgedResponsesAreRejectedAndOneHonestRpcIsEnough() throws Exception {
    link.send(2);
    OutboxCursor start = link.connect().start(link.outgoing());
    List<BlockEntries> sent = read(link.connect(), start).blocks();
    String oldState = running.get("block/1").required("before").stringValue().substring(2);
    Map<String, TamperingRpcProxy.Interceptor> faults =
        Map.of(
            "another payload",
                (path, upstream) ->
                    replaceInProofs(upstream.fetch(path), "68656c6c6f", "6576696c21"),
            "nothing was sent",
                (path, honestRpc) ->
                    replaceInProofs(honestRpc.fetch(path), "\"sent\":2", "\"sent\":0"),
            "another key's proof",
                (path, realRpc) -> realRpc.fetch(path.replaceAll("(out/\\d+)/2", "$1/1")),
            "an old state",
                (path, realRpc) -> realRpc.fetch(path.replaceAll("data=.*", "data=0x" + oldState)),
            "no proof", (path, realRpc) -> realRpc.fetch(path.replace("prove=true", "prove=false")),
            "null for a node",
                (path, realRpc) ->
                    realRpc.fetch(path).replaceAll("\"data\":\"[^\"]+\"", "\"data\":null"),
            "null for a height",
                (path, realRpc) ->
                    realRpc.fetch(path).replaceAll("height\":\"\\d+\"", "height\":null"),
            "null for a hash",
                (path, realRpc) ->
                    realRpc.fetch(path).replaceAll("app_hash\":\"\\w+\"", "app_hash\":null"),
            "another app hash",
                (path, realRpc) ->
                    realRpc.fetch(path).replaceAll("(?<=app_hash\":\")\\w+", oldState),
            "more power",
                (path, realRpc) ->
                    realRpc.fetch(path).replace("voting_power\":\"", "voting_power\":\"9"));
    for (var fault : faults.entrySet()) {
      link.rpc().setInterceptor(fault.getValue());
      assertThrows(
          ChainUnavailableException.class,
          () -> read(running.connector(link.rpc().url()), start),
          fault.getKey());
      assertEquals(sent, read(withHonestRpc(), start).blocks(), fault.getKey());
    }
  }

  @Test
  void rpcThatDropsDeliveriesAndHidesBlocksDoesNotPreventDelivery() throws Exception {
    DeliverySubmitter submitter = link.connect().submitter(link.outgoing().reverse());
    TamperingRpcProxy.Interceptor dropTransactions =
        (path, upstream) ->
            path.equals("/") ? "{\"result\":{\"code\":0,\"log\":\"\"}}" : upstream.fetch(path);
    link.rpc().setInterceptor(dropTransactions);
    Submission.Sent lost = new Submissions(submitter).sent(link.delivery(1, 1));
    waitFor(
        "dropped",
        AbciChain.TIMEOUT,
        () -> submitter.check(lost) instanceof SubmissionStatus.Dropped);

    link.rpc()
        .setInterceptor((path, honestRpc) ->
            dropTransactions
                .respond(path, honestRpc)
                .replaceAll("(?<=latest_block_height\":\")\\d+", "1"));
    assertTrue(
        new Submissions(withHonestRpc().submitter(link.outgoing().reverse()))
            .mined(link.delivery(1, 1))
            .success());
  }

  /**
   * A committed block can have too few votes for the connector's light client, because a validator
   * can produce a signature that CometBFT accepts but the light client rejects.
   */
  @Test
  void fallsBackToAnEarlierBlockIfTheNewestHasTooFewVotes() throws Exception {
    AbciConnector reader = link.connect();
    long height = running.get("height").longValue();
    link.rpc()
        .setInterceptor((path, upstream) ->
            path.equals("/commit?height=" + height)
                ? upstream.fetch(path).replace("block_id_flag\":2", "block_id_flag\":1")
                : upstream
                    .fetch(path)
                    .replaceAll("(?<=latest_block_height\":\")\\d+", String.valueOf(height)));
    assertEquals(height - 2, reader.heads().finalized().ref().number());
  }

  @Test
  void validatorSetMayHaveTheMaximumExpiryTime() throws Exception {
    AbciConnector reader = link.connect();
    InboxState inbox = reader.inbox(link.outgoing().reverse(), reader.heads().latest().ref());
    assertTrue(
        reader.believed(link.outgoing().destination(), inbox).untilMillis().orElseThrow()
            > System.currentTimeMillis());
  }

  private AbciConnector withHonestRpc() {
    return running.connector(link.rpc().url(), running.url(0));
  }

  private OutboxRead.Progress read(AbciConnector reader, OutboxCursor from) throws IOException {
    return (OutboxRead.Progress)
        reader.readOutbox(link.outgoing(), from, reader.heads().finalized(), 1);
  }

  private static String replaceInProofs(String response, String original, String replacement) {
    return NODE.matcher(response)
        .replaceAll(found -> {
          String node =
              new String(Base64.getDecoder().decode(found.group()), StandardCharsets.ISO_8859_1);
          return Base64.getEncoder()
              .encodeToString(
                  node.replace(original, replacement).getBytes(StandardCharsets.ISO_8859_1));
        });
  }
}
