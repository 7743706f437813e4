package dev.mallard.testnet.manual;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.SupplyEvidence;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs docs/tutorials/first-transfer.md, on two chains with one node process each. */
final class FirstTransferTest {
  @Test
  void transferArrivesExactlyOnce(@TempDir Path temp) throws IOException {
    String dir = temp.resolve("net").toString();
    TutorialPage page = new TutorialPage("first-transfer.md");
    try {
      run(page.take("1."), dir);
      run(page.take("2."), dir);

      NetworkState state = LocalNetwork.view(new NetworkFolder(Path.of(dir))).state();
      try (TokenBridgeClient client = TokenBridgeClient.open(state)) {
        assertARepeatedDeliveryLosesTheRace(client, state.sides().getLast());
        SupplyEvidence nativeToken = client.supplies().getFirst();
        assertEquals(BigInteger.TEN.pow(18), nativeToken.locked());
        assertEquals(BigInteger.TEN.pow(18), nativeToken.wrapped());
      }
      NetworkFolder folder = new NetworkFolder(Path.of(dir));
      mallard("audit", folder.chainFile(31337), folder.chainFile(31338)).succeeds();
      mallard("audit", "--dir", dir).succeeds().omits("ot checked");
      mallard("price", "--dir", dir).succeeds("recent deliveries: 1,");
      mallard("gateway status", "--dir", dir).succeeds();
      assertTheNodeReadsBothChainsGovernance(state.sides().getFirst().nodes().getFirst());
      run(page.takeRest(), dir);
    } finally {
      mallard("testnet down", "--dir", dir);
    }
  }

  /** Runs the page's commands in this JVM, which is faster than a shell. */
  private static void run(List<TutorialPage.Step> steps, String dir) {
    for (TutorialPage.Step step : steps) {
      StringBuilder output = new StringBuilder();
      for (String command : step.commands()) {
        List<String> words = new ArrayList<>(List.of(command.split(" +")));
        assertEquals("./mallard", words.removeFirst());
        words.add("--dir=" + dir);
        output.append(mallard(words.toArray(String[]::new)).succeeds().text());
      }
      step.assertPrinted(output.toString());
    }
  }

  private static void assertTheNodeReadsBothChainsGovernance(NetworkState.Node node) {
    NodeApi api = new NodeApi(node.restUrl());
    Supplier<String> status = () -> api.statusText().orElse("");
    Pattern both =
        Pattern.compile("(?s)(governance 3133[78] \\(\\w+ [AB]\\) +nothing is pending.*){2}");
    waitForProcess(
        () -> "the status to show both chains' governance\n" + status.get(),
        Duration.ofMinutes(2),
        () -> both.matcher(status.get()).find());
    Pattern fees = Pattern.compile("fees 31338-31337 +no recent delivery carried a message");
    waitForProcess(
        () -> "the status to show the fees\n" + status.get(),
        Duration.ofMinutes(2),
        () -> fees.matcher(status.get()).find());
  }

  private static void assertARepeatedDeliveryLosesTheRace(
      TokenBridgeClient client, NetworkState.Side destination) throws IOException {
    try (ChainClient chain = ChainClient.open(destination.chainId(), destination.rpcUrl())) {
      StreamId stream = client.streams().getFirst();
      String won = client.deliveries(stream).getFirst().hash();
      var winner = chain.web3j().ethGetTransactionByHash(won).send().getResult();
      Wallet rival = Wallet.open(chain, NetworkPlan.USER);
      String lost = chain.send(rival, winner.getTo(), BigInteger.ZERO, winner.getInput(), 500_000);
      assertThrows(IOException.class, () -> chain.awaitReceipt(lost));

      StreamEvidence seen =
          new StreamEvidence(stream, List.of(), client.deliveries(stream), List.of());
      assertEquals(List.of(lost), seen.lostRaces().stream().map(race -> race.hash()).toList());
    }
  }
}
