package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.port.EvmPlanner;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.flow.connect.FirstEpochs;
import dev.mallard.operations.flow.connect.MessagePrice;
import dev.mallard.operations.flow.connect.Stages;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.node.ValidatorKeys;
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
   * A validator that registers just before the first epoch makes the attempt to begin that epoch
   * fail. The failed attempt closes registration, so the second attempt succeeds.
   */
  @Test
  void aLateRegistrationDelaysTheFirstEpochOnlyOnce() throws IOException {
    List<ValidatorKeys> keys = ValidatorKeys.generate(3, new SecureRandom());
    try (DevChain chain = chain(74);
        ChainClient client = ChainClient.connect(chain.rpcUrl())) {
      WritableChain end = deploy(chain, client);
      register(end, keys.get(0));
      Plan stalePlan = FirstEpoch.read(end, Set.of()).plan();
      register(end, keys.get(1));
      String refusal = refusalOf(stalePlan);
      assertContains(refusal, keys.get(1).bridge().address().toHex() + " has joined");
      String closed = refusalOf(registration(end, keys.get(2)));
      assertContains(closed, "about to begin");
      execute(FirstEpoch.read(end, Set.of()).plan());
      assertTrue(end.hasEpoch());
    }
  }

  /** An excluded third party neither becomes a validator nor delays the first epoch. */
  @Test
  void firstEpochOmitsExcludedValidators() throws IOException {
    List<ValidatorKeys> keys = ValidatorKeys.generate(3, new SecureRandom());
    BridgeAddress excluded = keys.get(1).bridge().address();
    try (DevChain chain = chain(77);
        ChainClient client = ChainClient.connect(chain.rpcUrl())) {
      WritableChain end = deploy(chain, client);
      register(end, keys.get(0));
      register(end, keys.get(1));
      FirstEpoch epoch = FirstEpoch.read(end, Set.of(excluded));
      assertEquals(
          List.of(false, true),
          epoch.candidates().all().stream().map(Candidates.Candidate::isExcluded).toList());
      execute(epoch.plan());
      chain.localChain().makeFinal();
      assertEquals(
          List.of(keys.get(0).bridge().address()),
          new RegistryReader(end.file().id(), end.file().registry(), List.of(chain.rpcUrl()))
              .read().table().validators().stream().map(validator -> validator.key()).toList());
      execute(FirstEpoch.read(end, Set.of(excluded)).plan()); // A second run has no effect.
      FirstEpochs.checkExcluded(List.of(new EvmDeployment(end)), Set.of(excluded));
      BridgeAddress member = keys.get(0).bridge().address();
      IOException late =
          assertThrows(
              IOException.class,
              () -> FirstEpochs.checkExcluded(List.of(new EvmDeployment(end)), Set.of(member)));
      assertContains(late.getMessage(), "no longer be excluded");
    }
  }

  /**
   * Excluding an unregistered key is an error. If it were ignored, a typo in the key would admit
   * the validator that was meant to be excluded.
   */
  @Test
  void anExcludedKeyMustHaveRegistered() throws IOException {
    List<ValidatorKeys> keys = ValidatorKeys.generate(2, new SecureRandom());
    BridgeAddress unregistered = keys.get(1).bridge().address();
    try (DevChain chain = chain(78);
        ChainClient client = ChainClient.connect(chain.rpcUrl())) {
      WritableChain end = deploy(chain, client);
      IOException empty = assertThrows(IOException.class, () -> FirstEpoch.read(end, Set.of()));
      assertContains(empty.getMessage(), "register first");
      register(end, keys.get(0));
      IOException unknownKey =
          assertThrows(
              IOException.class,
              () ->
                  FirstEpochs.checkExcluded(List.of(new EvmDeployment(end)), Set.of(unregistered)));
      assertContains(unknownKey.getMessage(), unregistered.toHex());
    }
  }

  /**
   * A chain must register the remote validator set of the epoch in which the remote chain opened
   * its stream. A reorg could change that epoch, and the registration can't be repeated. The
   * registration therefore waits until the opening is final.
   */
  @Test
  void aSetIsRegisteredOnlyOnceItsStreamIsOpenInAFinalBlock() throws IOException {
    try (DevChain a = chain(79);
        DevChain b = chain(80);
        ChainClient clientA = ChainClient.connect(a.rpcUrl());
        ChainClient clientB = ChainClient.connect(b.rpcUrl())) {
      WritableChain local = deploy(a, clientA);
      WritableChain remote = deploy(b, clientB);
      for (WritableChain end : List.of(local, remote)) {
        register(end, ValidatorKeys.generate(new SecureRandom()));
        execute(FirstEpoch.read(end, Set.of()).plan());
      }
      Planner here = EvmPlanner.of(local);
      Planner there = EvmPlanner.of(remote);
      execute(Stages.planOpening(here, there.deployment(), BigInteger.ONE));
      execute(Stages.planOpening(there, here.deployment(), BigInteger.ONE));
      assertTrue(Stages.waitsForFinality(new EvmDeployment(local), new EvmDeployment(remote)));
      assertEquals(List.of(), Stages.planNext(here, there, BigInteger.ONE).steps());

      b.localChain().makeFinal();
      assertEquals(
          "register the only validator of chain 80",
          Stages.planNext(here, there, BigInteger.ONE).steps().getFirst().description());
    }
  }

  @Test
  void messagesPayTheGasPriceOfTheMoreExpensiveChain() throws IOException {
    try (DevChain expensive = chain(75);
        DevChain cheap = chain(76);
        ChainClient expensiveClient = ChainClient.connect(expensive.rpcUrl());
        ChainClient cheapClient = ChainClient.connect(cheap.rpcUrl())) {
      EvmNode node = new EvmNode(expensive.rpcUrl());
      node.order("anvil_setNextBlockBaseFeePerGas", "0xba43b7400"); // 50 gwei
      node.order("anvil_mine", 1);
      BigInteger high = expensiveClient.feePerGas();
      BigInteger low = cheapClient.feePerGas();
      assertTrue(high.compareTo(low) > 0);
      MessagePrice atParity = MessagePrice.covering(high, low, BigDecimal.ONE);
      assertEquals(high, atParity.onFirst());
      assertEquals(high, atParity.onSecond());
      // If the second chain's native token is worth 1,000 times more, that chain's gas is the more
      // expensive one, although its price in wei is lower.
      BigDecimal thousandth = new BigDecimal("0.001");
      MessagePrice inverted = MessagePrice.covering(high, low, thousandth);
      assertEquals(low.multiply(BigInteger.valueOf(1000)), inverted.onFirst());
      assertEquals(low, inverted.onSecond());
    }
  }

  @Test
  void aChainStaysOpenDuringAWaitAndItsNonceIsReadAgain() throws IOException {
    BridgeKey admin = Accounts.key(0);
    try (DevChain chain = chain(81);
        ChainClient client = ChainClient.connect(chain.rpcUrl());
        Chains chains = new Chains(Access.COMMAND)) {
      WritableChain otherProgram = deploy(chain, client);
      EvmDeployment opened = EvmDeployment.in(chains, otherProgram.file());
      assertSame(opened.as(admin).chain().wallet(), opened.as(admin).chain().wallet());

      register(otherProgram, ValidatorKeys.generate(new SecureRandom()));
      opened.refresh();

      assertSame(opened, chains.open(otherProgram.file()));
      assertEquals(otherProgram.wallet().nonce(), opened.as(admin).chain().wallet().nonce());
    }
  }

  private DevChain chain(long id) throws IOException {
    return DevChain.start(temp, id, 1, 1);
  }

  private static WritableChain deploy(DevChain chain, ChainClient client) throws IOException {
    Wallet admin = Wallet.open(client, 0);
    ChainFile file = ContractDeployment.predictChainFile(client, chain.rpcUrl(), admin, List.of());
    RegistryRules rules = RegistryRules.defaults(BigInteger.ONE);
    Unrecorded.run(
        new ContractDeployment(
                new WritableChain(file, client, admin), admin.address(), rules, Safeguards.DEFAULT)
            .transactionPlan()
            .remaining());
    return new WritableChain(file, client, admin);
  }

  private static Plan registration(WritableChain end, ValidatorKeys keys) throws IOException {
    Endpoint endpoint = new Endpoint("127.0.0.1", 700);
    return new Registration(end.file().registry(), end.wallet(), keys.bridge().address())
        .planJoin(keys.bridge(), endpoint, BigInteger.TEN);
  }

  private static void register(WritableChain end, ValidatorKeys keys) throws IOException {
    execute(registration(end, keys));
  }

  private static void execute(Plan plan) throws IOException {
    Unrecorded.run(plan.remaining());
  }

  private static String refusalOf(Plan plan) {
    return assertThrows(IOException.class, () -> execute(plan)).getMessage();
  }
}
