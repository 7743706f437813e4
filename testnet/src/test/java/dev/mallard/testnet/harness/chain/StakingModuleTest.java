package dev.mallard.testnet.harness.chain;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.operations.evm.stake.CosmosSource;
import dev.mallard.operations.evm.stake.CoverageReader;
import dev.mallard.operations.evm.stake.Source;
import dev.mallard.operations.evm.stake.SourceTrial;
import dev.mallard.operations.evm.stake.Sources;
import dev.mallard.operations.evm.validator.OutlookReader;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.toolchain.GoProgram;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * Tests that the StakeRegistry reads stakes from a real staking module, with no bonds in the
 * registry itself.
 */
@Tag("system")
@Tag("daily")
final class StakingModuleTest {
  private static final long ID = 72;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final RegistryRules RULES =
      new RegistryRules(
          RegistryRules.StakeLocation.STAKING_MODULE,
          BigInteger.ONE,
          100,
          Duration.ofSeconds(2),
          Duration.ofDays(1),
          Duration.ofDays(14),
          Duration.ofDays(5));

  @TempDir private Path temp = Path.of("");

  @Test
  @Tag("EPOCH-1")
  void stakeIsReadFromTheStakingModule() throws IOException {
    NetworkFolder folder = new NetworkFolder(temp.resolve("net"));
    folder.create();
    List<ChildProcess> started = new ArrayList<>();
    try {
      BftChain chain =
          new BftChain(
              GoProgram.ofCheckout(BftChain.PROGRAM)
                  .ensureBuilt(BftChainTest::printProgress, process -> {}),
              new RsmId(ID),
              List.of(BigInteger.valueOf(5), BigInteger.TWO),
              folder,
              started::add);
      chain.launch();
      chain.awaitUp();
      try (ChainClient client = ChainClient.open(ID, chain.rpcUrl().toString())) {
        assertRegistryFollowsModule(client, chain, folder.chains().resolve(Long.toString(ID)));
        NetworkState.Side side =
            new NetworkState.Side(ID, chain.nodes(), Optional.empty(), List.of());
        NetworkState.ChainNode newcomer = BftChain.join(side, folder, started::add);
        StakingModule operator = StakingModule.open(client, newcomer.home().orElseThrow());
        chain.fund(List.of(operator.address().toHex()));
        operator.setBonded(votes(1));
        assertEquals(votes(1), operator.bonded());
      }
    } finally {
      started.forEach(ChildProcess::close);
    }
  }

  private static void assertRegistryFollowsModule(ChainClient client, BftChain chain, Path homes)
      throws IOException {
    Wallet admin = Wallet.open(client, 0);
    ChainFile file = ContractDeployment.predictChainFile(client, chain.rpcUrl(), admin, List.of());
    execute(
        new ContractDeployment(
                new WritableChain(file, client, admin), admin.address(), RULES, Safeguards.DEFAULT)
            .transactionPlan());
    StakeRegistry registry =
        StakeRegistry.load(
            file.registry().toHex(), client.web3j(), client.reader(), new DefaultGasProvider());
    List<ValidatorKeys> keys = ValidatorKeys.generate(2, new SecureRandom());
    chain.fund(keys.stream().map(ValidatorKeys::address).toList());
    List<StakingModule> operators = new ArrayList<>();
    for (ValidatorKeys key : keys) {
      StakingModule operator = StakingModule.open(client, homes.resolve("node" + operators.size()));
      operators.add(operator);
      execute(
          new Registration(file.registry(), operator.wallet(), key.bridge().address())
              .planJoin(key.bridge(), new Endpoint("127.0.0.1", 700), BigInteger.ZERO));
    }
    execute(FirstEpoch.read(new WritableChain(file, client, admin), Set.of()).plan());
    assertEquals(List.of(votes(5), votes(2)), stakes(file, client));
    assertSourceIsRead(new DeployedChain(file, client), keys.getFirst().address());

    operators.getFirst().undelegate(votes(2));
    call(client, admin, registry, registry.noteLosses(BigInteger.ZERO));
    operators.getLast().delegate(votes(4));
    for (ValidatorKeys key : keys) {
      call(
          client, Wallet.open(client, new UnrecordedKey(key.bridge())), registry, registry.awake());
    }
    List<BigInteger> changed = List.of(votes(3), votes(6));
    // The registry counts new stake only after a delay, a few seconds in this test. Until then,
    // endEpoch may revert, which throws an IOException.
    waitForProcess(
        "an epoch with the changed stakes",
        TIMEOUT,
        EXPENSIVE_POLL_INTERVAL,
        () -> {
          call(client, admin, registry, registry.endEpoch());
          return stakes(file, client).equals(changed);
        });
  }

  /**
   * Checks what commands read from the staking module. The chain validator that owns the given
   * bridge key has 5 of the 7 units of voting power.
   */
  private static void assertSourceIsRead(DeployedChain deployment, String key) throws IOException {
    Source source = Sources.detect(deployment.chain()).source().orElseThrow();
    assertEquals(new CosmosSource(deployment.chain()), source);
    assertEquals(Optional.of(Duration.ofMinutes(1)), source.unbonding());
    SourceTrial.require(source, deployment.file().registry(), votes(5), deployment.currency());
    assertEquals(
        new StakeCoverage(
            StakeSource.COSMOS_STAKING, Optional.of(new StakeCoverage.Amounts(votes(5), votes(7)))),
        CoverageReader.ofKeys(deployment, List.of(BridgeAddress.fromHex(key))));
  }

  private static BigInteger votes(long count) {
    return BigInteger.TEN.pow(18).multiply(BigInteger.valueOf(count));
  }

  /** Returns the stakes of the current epoch's validators, in key order. */
  private static List<BigInteger> stakes(ChainFile file, ChainClient client) throws IOException {
    return OutlookReader.read(file.registry(), client, Optional.empty()).members().stream()
        .map(EpochOutlook.Member::stake)
        .toList();
  }

  private static void call(
      ChainClient client, Wallet from, StakeRegistry registry, RemoteFunctionCall<?> call)
      throws IOException {
    client.transact(
        from, registry.getContractAddress(), BigInteger.ZERO, call.encodeFunctionCall());
  }

  private static void execute(Plan plan) throws IOException {
    Unrecorded.run(plan.remaining());
  }
}
