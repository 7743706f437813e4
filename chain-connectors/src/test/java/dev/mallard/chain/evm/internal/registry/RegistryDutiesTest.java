package dev.mallard.chain.evm.internal.registry;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.RealContracts;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.Selectors;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Function;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;

@Tag("EPOCH-1")
@Tag("EPOCH-2")
final class RegistryDutiesTest {
  private static final BridgeAddress KEY = BridgeAddress.fromHex(TestBridge.KEY.getAddress());

  @TempDir Path folder;
  private Anvil anvil;
  private RealContracts contracts;
  private ChainConnector chain;
  private RegistryReader registry;

  @BeforeEach
  void start() throws Exception {
    anvil = Anvil.start(folder, 7001);
    contracts = new RealContracts(anvil, TestBridge.OTHER);
    anvil.fund(TestBridge.KEY.getAddress());
    chain = connector(TestBridge.FEES);
    registry = new RegistryReader(chain.rsm(), contracts.registry(), List.of(anvil.url()));
  }

  private ChainConnector connector(FeeOptions fees) {
    return connector(contracts.registry(), fees);
  }

  private ChainConnector connector(BridgeAddress stakeRegistry, FeeOptions fees) {
    return TestBridge.connector(
        new EvmOptions(
            new RsmId(anvil.chainId()),
            List.of(anvil.url()),
            Optional.empty(),
            contracts.outbox(),
            contracts.inbox(),
            stakeRegistry,
            Optional.empty(),
            0,
            Duration.ofHours(1),
            RpcLimits.DEFAULT,
            fees));
  }

  @AfterEach
  void stop() {
    chain.close();
    anvil.close();
  }

  private long epoch() {
    try {
      anvil.mine(2);
      return registry.read().table().epoch().number();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aNodeSendsHeartbeatsAndEndsEpochsThatAreDue() throws Exception {
    assertFalse(registry.isBonded(KEY));
    contracts.activate(TestBridge.KEY);
    assertTrue(registry.isBonded(KEY));
    assertEquals(1, epoch());
    anvil.rpc("evm_increaseTime", 10);

    ValidatorDuties duties = chain.duties();
    waitFor(
        "the second epoch",
        Duration.ofSeconds(20),
        () -> {
          duties.perform(0);
          return epoch() == 2;
        });
    assertEquals(1, registry.table(Epoch.FIRST).size());
    assertEquals(Epoch.FIRST, chain.firstEpoch(new StreamId(chain.rsm(), TestBridge.OTHER)));
  }

  private boolean endsAnEpoch(ValidatorDuties duties, long before) throws IOException {
    duties.perform(0);
    return epoch() > before;
  }

  /**
   * With hundreds of bonds, ending an epoch may need more gas than the limit for deliveries. If
   * that limit applied, the call would fail for every node.
   */
  @Test
  void endingAnEpochIsNotBoundByTheDeliveryGasLimit() throws Exception {
    contracts.activate(TestBridge.KEY);
    anvil.rpc("evm_increaseTime", 10);
    anvil.mine(1);
    FeeOptions usual = TestBridge.FEES;
    FeeOptions lowGas =
        new FeeOptions(
            usual.priorityFeeMin(), usual.priorityFeeMax(), usual.feePerGasMax(), 2, 100_000);
    try (ChainConnector other = connector(lowGas)) {
      ValidatorDuties duties = other.duties();
      waitFor("the second epoch", Duration.ofSeconds(20), () -> endsAnEpoch(duties, 1));
    }
  }

  /**
   * Another account ends the epoch first, perhaps to make this node's call revert. The node must
   * then wait before its next attempt. Otherwise a validator could drain its balance cheaply, by
   * resigning and rejoining to provoke reverts.
   */
  @Test
  void aNodeBacksOffAfterItsCallReverts() throws Exception {
    contracts.activate(TestBridge.KEY);
    anvil.rpc("evm_increaseTime", 10);
    anvil.mine(1);
    ValidatorDuties duties = chain.duties();
    duties.perform(0); // This call sends the heartbeat.
    assertEquals(1, epoch());
    anvil.stopMining();
    duties.perform(0);
    anvil.transact(
        Map.of(
            "from",
            anvil.account().toHex(),
            "to",
            contracts.registry().toHex(),
            "data",
            Selectors.of("endEpoch()"),
            "gasPrice",
            "0xe8d4a51000"));
    waitFor("the second epoch", Duration.ofSeconds(20), () -> epoch() == 2);

    anvil.rpc("evm_increaseTime", 10);
    anvil.mine(1);
    for (int i = 0; i < 5; i++) {
      assertFalse(endsAnEpoch(duties, 2));
    }
    anvil.rpc("evm_increaseTime", 60);
    anvil.mine(1);
    waitFor("the third epoch", Duration.ofSeconds(20), () -> endsAnEpoch(duties, 2));
  }

  /**
   * Heartbeats are useless after a resignation, and would cost fees for as long as the node runs.
   */
  @Test
  void aResignedValidatorSendsNoHeartbeat() throws Exception {
    contracts.activate(TestBridge.KEY);
    contracts.resign(KEY);
    ValidatorDuties duties = chain.duties();
    for (int i = 0; i < 3; i++) {
      duties.perform(0);
      anvil.mine(1);
    }
    assertEquals("0x0", anvil.rpc("eth_getTransactionCount", KEY.toHex(), "latest").stringValue());
  }

  @Test
  void belowTheStakeFloorNothingIsPaidUntilStakeIsBack() throws Exception {
    contracts.activate(TestBridge.KEY, other(0), other(1));
    contracts.resign(BridgeAddress.fromHex(other(0).getAddress()));
    contracts.resign(BridgeAddress.fromHex(other(1).getAddress()));
    ValidatorDuties duties = chain.duties();
    for (int i = 0; i < 5; i++) {
      advanceTime(Duration.ofMinutes(2));
      assertFalse(endsAnEpoch(duties, 1));
    }
    assertEquals(1, transactions(), "one heartbeat");

    Function addStake =
        new Function("addStake", List.of(new Address(other(0).getAddress())), List.of());
    assertTrue(contracts.callRegistry(FunctionEncoder.encode(addStake)).success());
    contracts.heartbeat(other(0));
    waitFor("the second epoch", Duration.ofSeconds(20), () -> endsAnEpoch(duties, 1));
    assertEquals(2, transactions());
  }

  @Test
  void theEpochEndsOnceOneThirdOfTheStakeHasBeenSilentForThirtyDays() throws Exception {
    contracts.activate(TestBridge.KEY, other(0), other(1));
    ValidatorDuties duties = chain.duties();
    advanceTime(Duration.ofDays(29));
    contracts.heartbeat(other(0));
    for (int i = 0; i < 5; i++) {
      assertFalse(endsAnEpoch(duties, 1));
    }
    assertEquals(1, transactions(), "one heartbeat");

    advanceTime(Duration.ofDays(2));
    contracts.heartbeat(other(0));
    waitFor("the second epoch", Duration.ofSeconds(20), () -> endsAnEpoch(duties, 1));
    assertEquals(2, registry.table(new Epoch(2)).size());
  }

  private static Credentials other(int number) {
    return Credentials.create(ECKeyPair.create(BigInteger.valueOf(4712L + number)));
  }

  private void advanceTime(Duration time) {
    anvil.rpc("evm_increaseTime", time.toSeconds());
    anvil.mine(1);
  }

  private long transactions() {
    return Long.decode(anvil.rpc("eth_getTransactionCount", KEY.toHex(), "latest").stringValue());
  }

  /**
   * If a staking module holds the stake, some node must notice that a validator's stake has dropped
   * and record it in the registry.
   */
  @Test
  void aNodeRecordsStakeLostInTheStakingModule() throws Exception {
    BridgeAddress module = BridgeAddress.fromHex("0x" + "0".repeat(36) + "0900");
    anvil.rpc("anvil_setCode", module.toHex(), moduleCode("64"));
    Credentials other = Credentials.create(ECKeyPair.create(BigInteger.valueOf(4712)));
    RealContracts withModule = new RealContracts(anvil, TestBridge.OTHER, module);
    withModule.activate(other);
    assertEquals(100, stake(withModule, other));
    anvil.rpc("anvil_setCode", module.toHex(), moduleCode("0a"));
    try (ChainConnector moduleChain = connector(withModule.registry(), TestBridge.FEES)) {
      ValidatorDuties duties = moduleChain.duties();
      waitFor(
          "the loss",
          Duration.ofSeconds(20),
          () -> {
            anvil.rpc("evm_increaseTime", 60);
            anvil.mine(1);
            duties.perform(1);
            return stake(withModule, other) == 10;
          });
    }
  }

  /**
   * Returns the bytecode of a fake staking module that reports the given stake, one byte in hex,
   * for every validator.
   */
  private static String moduleCode(String stake) {
    return "0x60" + stake + "5f5260205ff3";
  }

  private long stake(RealContracts deployment, Credentials validator) {
    Function links = new Function("links", List.of(new Address(validator.getAddress())), List.of());
    String response =
        anvil
            .rpc(
                "eth_call",
                Map.of("to", deployment.registry().toHex(), "data", FunctionEncoder.encode(links)),
                "latest")
            .stringValue();
    return Long.parseLong(response.substring(response.length() - 8), 16);
  }

  /**
   * Validators try to end an epoch one after another, so that they do not all pay for the same
   * call.
   */
  @Test
  void aNodeWaitsForItsTurnToEndAnEpoch() throws Exception {
    contracts.activate(TestBridge.KEY);
    anvil.rpc("evm_increaseTime", 10);
    ValidatorDuties duties = chain.duties();
    for (int i = 0; i < 5; i++) {
      duties.perform(2);
      assertEquals(1, epoch());
    }
    anvil.rpc("evm_increaseTime", 30);
    anvil.mine(1);
    waitFor(
        "the second epoch",
        Duration.ofSeconds(20),
        () -> {
          duties.perform(2);
          return epoch() == 2;
        });
  }
}
