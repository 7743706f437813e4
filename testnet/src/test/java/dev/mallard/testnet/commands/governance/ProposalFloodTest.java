package dev.mallard.testnet.commands.governance;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.Council;
import dev.mallard.fixture.Waiter;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.price.PriceCouncil;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.server.DialectProxy;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/**
 * Tests that a flood of council proposals by one validator does not hide the other validators'
 * votes from nodes or commands.
 */
@Tag("system")
@Tag("daily")
final class ProposalFloodTest {
  private static final long A = 7_131;
  private static final long B = 7_132;
  private static final RsmId DESTINATION = new RsmId(B);
  private static final int FLOOD = 1_001;

  /**
   * When the council is flooded with proposals, only this many of each validator's newest approvals
   * are read.
   */
  private static final int VALIDATOR_SHARE = 32;

  @AutoClose private ChainNetwork network;
  private Council council;

  @Test
  void aVoteBeforeAFloodIsFoundWithFewCalls(@TempDir Path folder) throws Exception {
    network = new ChainNetwork(folder);
    network.deploy(A, B);
    List<ValidatorNode> nodes = List.of(network.join(A, B), network.join(A, B));
    ValidatorNode _ = network.join(B, A);
    network.connect(A, B);
    DialectProxy rpc = network.newRpc(A);
    ChainFile file = ChainFile.read(network.file(A));
    try (ChainClient client = ChainClient.open(A, rpc.url());
        Chains chains = new Chains(Access.COMMAND)) {
      WritableChain contracts = new WritableChain(file, client, Wallet.open(client, 0));
      Unrecorded.run(CouncilClient.handOver(contracts).remaining());
      council = client.load(Council::load, contracts.outbox().admin().send());
      BridgeAddress honest = nodes.getFirst().bridgeKey();
      BridgeAddress flooder = nodes.getLast().bridgeKey();
      Deployment chain = chains.open(file.withRpc(URI.create(rpc.url())));
      var price = chain.outbox().priceTerms(DESTINATION).orElseThrow().price();
      byte[] data =
          chain.priceCouncil(DESTINATION, honest).orElseThrow().calls().propose(price).toArray();
      String filler = council.propose(honest.toHex(), new byte[4]).encodeFunctionCall();
      // Both validators approve proposals 1 and 2. The flooder then withdraws its approval of
      // proposal 2, which thereby loses its quorum.
      send(honest, filler, 2);
      submit(flooder, council.approve(BigInteger.ONE, true).encodeFunctionCall(), 1);
      submit(flooder, council.approve(BigInteger.TWO, true).encodeFunctionCall(), 1);
      submit(flooder, council.approve(BigInteger.TWO, false).encodeFunctionCall(), 1);
      send(honest, Numeric.toHexString(data), 1);
      send(flooder, filler, FLOOD);

      AtomicInteger calls = new AtomicInteger();
      rpc.setRules(
          List.of(call -> {
            calls.addAndGet(call.is("eth_call") ? 1 : 0);
            return null;
          }));
      assertEquals(List.of(true), backing(chain, honest));
      assertEquals(List.of(false), backing(chain, BridgeAddress.ZERO), "another key finds it too");
      assertEquals(
          1, CouncilClient.open(contracts).pending(call -> call.setsPriceTo(DESTINATION)).size());
      assertTrue(calls.get() < FLOOD / 3, calls + " calls");
      assertContains(
          assertThrows(IOException.class, () -> backing(chain, flooder)).getMessage(),
          "approves over 1000");

      String shown = mallard("council show", "--chain", network.file(A)).succeeds().text();
      assertContains(shown, "Outbox.setPrice", "over 1000 unexpired proposals");
      assertTrue(shown.lines().count() < 200, shown);

      assertTrue(showJson().required("isPartial").booleanValue());
      assertEquals(List.of(1L, 2L, 3L), shownUpTo(3));
      send(honest, filler, VALIDATOR_SHARE);
      assertEquals(List.of(1L), shownUpTo(3), "beyond its backers' shares, only a quorum counts");

      network.advanceTime(Duration.ofDays(30));
      assertEquals(List.of(), backing(chain, flooder));
      assertFalse(showJson().required("isPartial").booleanValue());
    }
  }

  private JsonNode showJson() {
    return mallard("council show --json", "--chain=" + network.file(A)).succeeds().json();
  }

  /** Returns the numbers of the shown proposals up to a number, in ascending order. */
  private List<Long> shownUpTo(long last) {
    return showJson().findValues("number").stream()
        .map(JsonNode::longValue)
        .filter(number -> number <= last)
        .sorted()
        .toList();
  }

  private static List<Boolean> backing(Deployment chain, BridgeAddress key) throws IOException {
    return chain.priceCouncil(DESTINATION, key).orElseThrow().open().stream()
        .map(PriceCouncil.Proposal::isBacked)
        .toList();
  }

  /** Repeats a proposal, and waits until the council has all of them. */
  private void send(BridgeAddress validator, String data, int times) throws Exception {
    int count = council.count().send().intValueExact() + times;
    submit(validator, data, times);
    Waiter.waitForProcess(
        "the proposals", Duration.ofMinutes(2), () -> council.count().send().intValue() == count);
  }

  /** Repeats a call of the council, without waiting for its inclusion. */
  private void submit(BridgeAddress validator, String data, int times) throws IOException {
    String from = validator.toHex();
    network.rpc(A).order("anvil_setBalance", from, "0xffffffffffffffffff");
    network.rpc(A).order("anvil_impersonateAccount", from);
    var call =
        Map.of("from", from, "to", council.getContractAddress(), "data", data, "gas", "0x80000");
    for (int i = 0; i < times; i++) {
      network.rpc(A).order("eth_sendTransaction", call);
    }
  }
}
