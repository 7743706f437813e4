package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.chain.HardforkChain.await;
import static dev.mallard.testnet.harness.chain.HardforkChain.execute;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.node.MallardNode;
import dev.mallard.operations.evm.admin.AdminCalls;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.ChainCapacity;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.connect.Stages;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.chain.FullBlocks;
import dev.mallard.testnet.harness.chain.HardforkChain;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * Tests that chains with older EVM versions and small blocks are either bridged, or refused before
 * any gas is spent.
 */
@Tag("OUT-3")
@Tag("system")
final class ChainLimitsTest {
  private static final long LARGE = 30_000_000;
  private static final long SMALL = 8_000_000;
  private static final String NATIVE = BridgeAddress.ZERO.toHex();
  private static final String BURNER = "0x00000000000000000000000000000000000b0b0b";

  /** Contract code that loops until 512 gas is left. */
  private static final String BURNER_CODE = "0x5b6102005a1160005700";

  @TempDir private Path temp = Path.of("");

  @ParameterizedTest
  @CsvSource({"shanghai, berlin", "cancun, london"})
  void tokensAndFourLargeMessagesOfOneBlockReachASmallChain(String source, String destination)
      throws Exception {
    try (HardforkChain a = new HardforkChain(temp, 61, source, LARGE, 100);
        HardforkChain b = new HardforkChain(temp, 62, destination, SMALL, 100)) {
      a.connect(b);
      assertEquals(6_387_344, limitsAtNode(a, b).gasMax());
      assertEquals(BundleLimits.V1, limitsAtNode(b, a));
      b.rpc.order("anvil_setCode", BURNER, BURNER_CODE);
      transfer(a, b, BURNER);
      transfer(b, a, BURNER);
      if (source.equals("cancun")) {
        // The chains run different builds of the contracts (Cancun and Istanbul), so the source
        // cannot tell that this recipient is a wrapped token. The destination rejects the
        // transfer, and the source refunds it.
        transfer(a, b, wrapped(b, a).getContractAddress());
      }
      sendFourLargeMessages(a, b);
      BigInteger sent = a.outbox().stream(b.id).send().component1();
      a.rpc.order("evm_setIntervalMining", 1);
      b.rpc.order("evm_setIntervalMining", 1);

      try (MallardNode _ = MallardNode.start(a.nodeConfig(b));
          MallardNode _ = MallardNode.start(b.nodeConfig(a))) {
        await(
            "all messages arrive",
            () -> b.inbox().stream(a.id).send().component1().compareTo(sent) >= 0);
        assertEquals(BigInteger.TEN, wrapped(b, a).totalSupply().send());
        await("tokens arrive", () -> wrapped(a, b).totalSupply().send().equals(BigInteger.TEN));
        await(
            "escrow equals supply",
            () -> a.bridge().escrowed(NATIVE, b.id).send().equals(BigInteger.TEN));
      }
    }
  }

  @Test
  void releasedOutboxKeepsVersion1AndNeedsADestinationThatFitsIt() throws Exception {
    try (HardforkChain a = new HardforkChain(temp, 61, "prague", LARGE, 100);
        HardforkChain small = new HardforkChain(temp, 62, "prague", SMALL, 100);
        HardforkChain large = new HardforkChain(temp, 63, "prague", 10_000_000, 700)) {
      a.useVersion1();

      assertRefused(
          "version 1 Outbox",
          () ->
              Stages.requireConnectable(
                  new EvmDeployment(small.writable), new EvmDeployment(a.writable)));
      assertRefused("version 1 Outbox", () -> a.connection(small));
      assertRefused(
          "largest entry of chain 63",
          () ->
              Stages.requireConnectable(
                  new EvmDeployment(large.writable), new EvmDeployment(small.writable)));
      assertRefused(
          "ledger 9", () -> ChainCapacity.requireConnectable(small.writable, new RsmId(9), 3));
      ChainCapacity.requireConnectable(a.writable, new RsmId(9), 3);

      a.connect(large);
      assertEquals(BundleLimits.V1, limitsAtNode(a, large));
      assertEquals(List.of(), a.connection(large).steps());
    }
  }

  @Test
  void smallestUsableChainsAreConnectedByAdministratorAndCouncil() throws Exception {
    long minimumGas = ChainCapacity.TRANSACTION_GAS_MIN;
    assertEquals(Optional.empty(), ChainCapacity.problem(minimumGas));
    assertTrue(ChainCapacity.problem(minimumGas - 1).isPresent());
    try (HardforkChain a = new HardforkChain(temp, 61, "istanbul", minimumGas, 100);
        HardforkChain b = new HardforkChain(temp, 62, "prague", minimumGas, 100)) {
      List<Step> plan = b.connection(a).steps();
      assertTrue(
          plan.getFirst().description().contains("4587344 gas"), plan.getFirst().description());
      Unrecorded.run(plan.getFirst().work());
      assertRefused("not fixed yet", () -> limitsAtNode(b, a));
      assertEquals(plan.size() - 1, b.connection(a).steps().size(), "resumes");
      execute(b.connection(a));
      assertEquals(List.of(), b.connection(a).steps());

      execute(CouncilClient.handOver(a.writable));
      CouncilClient council = CouncilClient.open(a.writable);
      Wallet validator = Wallet.open(a.writable.chain(), new UnrecordedKey(a.validatorKey()));
      CouncilCall open = CouncilCall.named("Outbox.open").orElseThrow();
      List<String> arguments =
          List.of("62", b.writable.file().outbox().toHex(), b.writable.file().inbox().toHex());
      execute(council.planProposal(validator, open, open.encode(arguments, new byte[0])));
      assertRefused("Outbox.setBundleLimits 62 4587344 64 65536", () -> verify(council, 1, a, b));
      CouncilCall set = CouncilCall.named("Outbox.setBundleLimits").orElseThrow();
      execute(
          council.planProposal(
              validator, set, set.encode(List.of("62", "4587344", "32", "20000"), new byte[0])));
      a.rpc.order("evm_increaseTime", 11);
      a.rpc.order("anvil_mine", 1);
      execute(council.planExecution(validator, 2));
      verify(council, 1, a, b);
      execute(council.planExecution(validator, 1));
      assertEquals(new BundleLimits(32, 20_000, 4_587_344), limitsAtNode(a, b));

      CouncilCall add = CouncilCall.named("Inbox.addSource").orElseThrow();
      byte[] validators = b.writable.tableUpdate(b.writable.finalEpoch());
      execute(council.planProposal(validator, add, add.encode(List.of("62"), validators)));
      a.rpc.order("evm_increaseTime", 11);
      a.rpc.order("anvil_mine", 1);
      verify(council, 3, a, b);
      execute(council.planExecution(validator, 3));
      execute(b.connection(a));
      execute(b.connection(a));
      assertEquals(a.writable.file().bridge().toHex(), b.bridge().peers(a.id).send());
    }
  }

  private static BundleLimits limitsAtNode(HardforkChain from, HardforkChain to)
      throws IOException {
    try (ChainConnector chain = from.connector()) {
      return chain.bundleLimits(new StreamId(from.writable.file().id(), to.writable.file().id()));
    }
  }

  private static void sendFourLargeMessages(HardforkChain from, HardforkChain to)
      throws IOException {
    String data =
        from.outbox()
            .send(to.id, BURNER, BigInteger.valueOf(1_880_000), ZERO, ZERO, new byte[] {1}, ZERO)
            .encodeFunctionCall();
    from.rpc.order("evm_setAutomine", false);
    for (int i = 0; i < 4; i++) {
      from.writable
          .chain()
          .send(from.writable.wallet(), from.outbox().getContractAddress(), ZERO, data, 200_000);
    }
    from.rpc.order("anvil_mine", 1);
    assertEquals(
        4, FullBlocks.read(from.writable.chain(), from.rpc.blockNumber()).getTransactions().size());
  }

  private static void transfer(HardforkChain from, HardforkChain to, String recipient)
      throws IOException {
    String data =
        from.bridge()
            .send(NATIVE, to.id, recipient, BigInteger.TEN, ZERO, ZERO, new byte[0], NATIVE, ZERO)
            .encodeFunctionCall();
    from.writable
        .chain()
        .transact(from.writable.wallet(), from.bridge().getContractAddress(), BigInteger.TEN, data);
  }

  private static BridgedToken wrapped(HardforkChain on, HardforkChain origin) throws Exception {
    return BridgedToken.load(
        on.bridge().bridged(origin.id, NATIVE).send(),
        on.writable.chain().web3j(),
        on.writable.chain().reader(),
        new DefaultGasProvider());
  }

  private static void assertRefused(String reason, Executable action) {
    String message = assertThrows(IOException.class, action).getMessage();
    assertTrue(message.contains(reason), message);
  }

  private static void verify(
      CouncilClient council, long proposal, HardforkChain local, HardforkChain remote)
      throws IOException {
    try (Chains chains = new Chains(Access.COMMAND)) {
      council.verifyProposal(
          proposal, new AdminCalls(local.writable, chains, _ -> remote.writable.file(), _ -> {}));
    }
  }
}
