package dev.mallard.testnet.localnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.evm.admin.ChainConnection;
import dev.mallard.evm.admin.FirstEpoch;
import dev.mallard.evm.admin.MessagePrice;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.deploy.ContractDeployment;
import dev.mallard.evm.deploy.RegistryRules;
import dev.mallard.evm.deploy.Safeguards;
import dev.mallard.evm.validator.Registration;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests, on real chains, the administrator's steps that precede the connection of two chains. */
final class ChainConnectionTest {
  @TempDir private Path temp = Path.of("");

  /**
   * The failed first attempt closes registration, so no further registration can delay the second
   * attempt.
   */
  @Test
  void whoRegistersLastDelaysTheFirstEpochOnce() throws IOException {
    List<ValidatorKeys> keys = ValidatorKeys.generate(3, new SecureRandom());
    try (AnvilChain chain = chain(74, FreePorts.pick(1).getFirst());
        ChainClient client = ChainClient.connect(chain.rpcUrl())) {
      ChainEnd end = end(chain, client);
      register(end, keys.get(0));
      TransactionPlan looked = FirstEpoch.look(end, Set.of()).work();
      register(end, keys.get(1));
      String refusal = refusalOf(looked);
      assertTrue(refusal.contains("now there are 2"), refusal);
      String closed = refusalOf(registration(end, keys.get(2)));
      assertTrue(closed.contains("about to begin"), closed);
      carryOut(FirstEpoch.look(end, Set.of()).work());
      assertTrue(end.hasEpoch());
    }
  }

  /** An excluded third party neither becomes a validator nor delays the first epoch. */
  @Test
  void firstEpochBeginsWithoutWhomTheAdministratorLeavesOut() throws IOException {
    List<ValidatorKeys> keys = ValidatorKeys.generate(3, new SecureRandom());
    BridgeAddress stranger = keys.get(1).bridge().address();
    try (AnvilChain chain = chain(77, FreePorts.pick(1).getFirst());
        ChainClient client = ChainClient.connect(chain.rpcUrl())) {
      ChainEnd end = end(chain, client);
      register(end, keys.get(0));
      register(end, keys.get(1));
      FirstEpoch epoch = FirstEpoch.look(end, Set.of(stranger));
      assertEquals(
          List.of(false, true),
          epoch.candidates().stream().map(FirstEpoch.Candidate::isLeftOut).toList());
      carryOut(epoch.work());
      chain.makeFinal();
      assertEquals(
          List.of(keys.get(0).bridge().address()),
          new RegistryReader(chain.id(), end.file().registry(), List.of(chain.rpcUrl()))
              .read().table().validators().stream().map(validator -> validator.key()).toList());
      carryOut(FirstEpoch.look(end, Set.of(stranger)).work()); // Repeating the step has no effect.
      FirstEpoch.checkLeftOut(List.of(end), Set.of(stranger));
      BridgeAddress member = keys.get(0).bridge().address();
      IOException late =
          assertThrows(
              IOException.class, () -> FirstEpoch.checkLeftOut(List.of(end), Set.of(member)));
      assertTrue(late.getMessage().contains("any more"), late.getMessage());
    }
  }

  /** Otherwise a mistyped key would admit the validator that was meant to be excluded. */
  @Test
  void whoIsToBeLeftOutMustHaveRegistered() throws IOException {
    List<ValidatorKeys> keys = ValidatorKeys.generate(2, new SecureRandom());
    BridgeAddress nobody = keys.get(1).bridge().address();
    try (AnvilChain chain = chain(78, FreePorts.pick(1).getFirst());
        ChainClient client = ChainClient.connect(chain.rpcUrl())) {
      ChainEnd end = end(chain, client);
      IOException empty = assertThrows(IOException.class, () -> FirstEpoch.look(end, Set.of()));
      assertTrue(empty.getMessage().contains("register first"), empty.getMessage());
      register(end, keys.get(0));
      IOException slip =
          assertThrows(
              IOException.class, () -> FirstEpoch.checkLeftOut(List.of(end), Set.of(nobody)));
      assertTrue(slip.getMessage().contains(nobody.toHex()), slip.getMessage());
    }
  }

  /**
   * A reorg could move the stream's opening into another epoch, and a validator set can be
   * registered only once.
   */
  @Test
  void aSetIsRegisteredOnlyOnceItsStreamIsOpenInAFinalBlock() throws IOException {
    List<Integer> ports = FreePorts.pick(2);
    try (AnvilChain a = chain(79, ports.get(0));
        AnvilChain b = chain(80, ports.get(1));
        ChainClient clientA = ChainClient.connect(a.rpcUrl());
        ChainClient clientB = ChainClient.connect(b.rpcUrl())) {
      ChainEnd here = end(a, clientA);
      ChainEnd there = end(b, clientB);
      for (ChainEnd end : List.of(here, there)) {
        register(end, ValidatorKeys.generate(new SecureRandom()));
        carryOut(FirstEpoch.look(end, Set.of()).work());
      }
      ChainConnection connection = new ChainConnection(here, b.id());
      carryOut(connection.opening(there));
      carryOut(new ChainConnection(there, a.id()).opening(here));
      assertTrue(connection.waitsForFinality(there));
      assertEquals(List.of(), connection.work(there, BigInteger.ONE).steps());

      b.makeFinal();
      assertEquals(
          "register the only validator of chain 80",
          connection.work(there, BigInteger.ONE).steps().getFirst().what());
    }
  }

  @Test
  void messagesPayWhatGasCostsWhereItIsDearer() throws IOException {
    List<Integer> ports = FreePorts.pick(2);
    try (AnvilChain dear = chain(75, ports.get(0));
        AnvilChain cheap = chain(76, ports.get(1));
        ChainClient dearClient = ChainClient.connect(dear.rpcUrl());
        ChainClient cheapClient = ChainClient.connect(cheap.rpcUrl())) {
      EvmNode node = new EvmNode(dear.rpcUrl());
      node.order("anvil_setNextBlockBaseFeePerGas", "0xba43b7400"); // 50 gwei
      node.order("anvil_mine", 1);
      BigInteger high = dearClient.feePerGas();
      BigInteger low = cheapClient.feePerGas();
      assertTrue(high.compareTo(low) > 0);
      MessagePrice alike = MessagePrice.now(dearClient, cheapClient, BigDecimal.ONE);
      assertEquals(high, alike.onFirst());
      assertEquals(high, alike.onSecond());
      // The second chain's native token is worth far more, so its gas is the more expensive
      // although its price in wei is lower.
      BigDecimal thousandth = new BigDecimal("0.001");
      MessagePrice turned = MessagePrice.now(dearClient, cheapClient, thousandth);
      assertEquals(low.multiply(BigInteger.valueOf(1000)), turned.onFirst());
      assertEquals(low, turned.onSecond());
    }
  }

  private AnvilChain chain(long id, int port) throws IOException {
    return AnvilChain.start(new RsmId(id), port, 1, 1, temp);
  }

  private static ChainEnd end(AnvilChain chain, ChainClient client) throws IOException {
    Wallet admin = Wallet.open(client, 0);
    ChainFile file = ContractDeployment.plan(client, chain.rpcUrl(), admin, List.of());
    RegistryRules rules = RegistryRules.usual(BigInteger.ONE);
    new ContractDeployment(
            new ChainEnd(file, client, admin), admin.address(), rules, Safeguards.DEFAULT)
        .work()
        .open()
        .carryOut(step -> {});
    return new ChainEnd(file, client, admin);
  }

  private static TransactionPlan registration(ChainEnd end, ValidatorKeys keys) throws IOException {
    Endpoint endpoint = new Endpoint("127.0.0.1", 700);
    return new Registration(end.file().registry(), end.admin(), keys.bridge().address())
        .joining(keys.bridge(), endpoint, BigInteger.TEN);
  }

  private static void register(ChainEnd end, ValidatorKeys keys) throws IOException {
    carryOut(registration(end, keys));
  }

  private static void carryOut(TransactionPlan work) throws IOException {
    work.open().carryOut(step -> {});
  }

  private static String refusalOf(TransactionPlan work) {
    return assertThrows(IOException.class, () -> carryOut(work)).getMessage();
  }
}
