package dev.mallard.chain.evm.internal.registry;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.HEADER_STAKE;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.REGISTRY;
import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.MisbehavingRpc;
import dev.mallard.chain.evm.RealContracts;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.Selectors;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcObject;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a node's duties against the real StakeRegistry and a stub of a stake module. A proxy gives
 * Anvil's blocks QBFT headers where a test needs them.
 */
@Tag("EPOCH-10")
final class StakeDutiesTest {
  private static final BridgeAddress MODULE = QbftBlocks.validator(0x5151);
  private static final String KEY = TestBridge.KEY.getAddress();
  private static final long EPOCH_MINUTES = 120;

  private static final String STAKE_OF = Selectors.of("stakeOf(address)");
  private static final String RECORDED_BLOCK = Selectors.of("recordedBlock()");
  private static final String GET_VALIDATORS = Selectors.of("getValidators()");
  private static final String NOTE_LOSSES = Selectors.of("noteLosses(uint256)");

  @TempDir Path folder;
  private Anvil anvil;
  private MisbehavingRpc proxy;
  private ChainConnector chain;
  private BridgeAddress registry;
  private long seconds;

  /** The selectors of the calls that the node has simulated. */
  private final Set<String> simulated = ConcurrentHashMap.newKeySet();

  /** The number of validators in the block headers, or 0 if the chain does not run QBFT. */
  private volatile int listedCount;

  /** The number of validators that the module reports as recorded, or -1 for no list. */
  private volatile int recordedCount;

  private record Sent(BridgeAddress to, String data) {}

  @BeforeEach
  void start() throws Exception {
    anvil = Anvil.start(folder, 7001);
    anvil.fund(KEY);
    proxy = MisbehavingRpc.inFrontOf(anvil);
    proxy.inject(this::rewrite);
    deploy(MODULE);
  }

  @AfterEach
  void stop() {
    chain.close();
    anvil.close();
    proxy.close();
  }

  /** Begins the first epoch with the node as the only validator, whose stake is 100. */
  private void deploy(BridgeAddress module) {
    setStake(100);
    long epochSeconds = EPOCH_MINUTES * 60;
    RealContracts contracts =
        new RealContracts(anvil, TestBridge.OTHER, module, epochSeconds, 12 * epochSeconds);
    contracts.activate(TestBridge.KEY);
    contracts.heartbeat(TestBridge.KEY);
    registry = contracts.registry();
    seconds = Math.ceilDiv(Long.decode(block("latest").get("timestamp").stringValue()), 60) * 60;
    chain =
        TestBridge.connector(
            new EvmOptions(
                new RsmId(anvil.chainId()),
                List.of(proxy.url()),
                Optional.empty(),
                contracts.outbox(),
                contracts.inbox(),
                registry,
                Optional.empty(),
                0,
                Duration.ofHours(1),
                RpcLimits.DEFAULT,
                TestBridge.FEES));
  }

  /** Makes the module answer every call with this number. */
  private void setStake(int stake) {
    anvil.rpc(
        "anvil_setCode",
        MODULE.toHex(),
        String.format(Locale.ROOT, "0x60%02x60005260206000f3", stake));
  }

  private void rewrite(String method, JsonNode params, ObjectNode response) {
    String data = params.at("/0/data").asString("");
    if (!data.isEmpty()) {
      simulated.add(data.substring(0, 10));
    }
    if (method.equals("eth_getBlockByNumber")
        && listedCount > 0
        && response.get("result") instanceof ObjectNode block) {
      convert(block);
    }
    if (data.equals(GET_VALIDATORS) && recordedCount >= 0 && response.has("result")) {
      String addresses =
          IntStream.rangeClosed(1, recordedCount)
              .mapToObj(number -> String.format(Locale.ROOT, "%064x", number))
              .collect(Collectors.joining());
      response.put(
          "result", String.format(Locale.ROOT, "0x%064x%064x%s", 32, recordedCount, addresses));
    }
  }

  /** The listed validators propose blocks in turn. */
  private ObjectNode convert(ObjectNode block) {
    int proposer = Integer.decode(block.get("number").stringValue()) % listedCount + 1;
    QbftBlocks.convert(block, proposer, listedCount);
    return block;
  }

  private ObjectNode block(String tag) {
    return (ObjectNode) anvil.rpc("eth_getBlockByNumber", tag, true);
  }

  /** Mines a block at the start of a later minute. The node checks once in each minute. */
  private void passMinutes(long minutes) {
    seconds += minutes * 60;
    anvil.rpc("evm_mine", seconds);
  }

  /** Performs the duties once, and returns the transactions that they sent. */
  private List<Sent> perform(ValidatorDuties duties, int turnsAhead) throws Exception {
    long before = anvil.blockNumber();
    duties.perform(turnsAhead);
    waitFor(
        "an empty transaction pool",
        Duration.ofSeconds(20),
        () -> anvil.rpc("txpool_status").get("pending").stringValue().equals("0x0"));
    List<Sent> sent = new ArrayList<>();
    for (long number = before + 1; number <= anvil.blockNumber(); number++) {
      for (JsonNode transaction : block(RpcCall.quantity(number)).get("transactions")) {
        BridgeAddress to = BridgeAddress.fromHex(transaction.get("to").stringValue());
        sent.add(new Sent(to, transaction.get("input").stringValue()));
      }
    }
    return sent;
  }

  /** Returns the submission of the three headers before the newest block. */
  private Sent submission() throws Exception {
    List<byte[]> headers = new ArrayList<>();
    long newest = anvil.blockNumber();
    for (long number = newest - 3; number < newest; number++) {
      RpcObject block = new RpcObject(convert(block(RpcCall.quantity(number))));
      headers.add(QbftHeaderCodec.decode(block).orElseThrow().encoded().toArray());
    }
    return new Sent(MODULE, HEADER_STAKE.submit(headers).encodeFunctionCall());
  }

  private int recordedStake() {
    Map<String, String> call =
        Map.of("to", registry.toHex(), "data", REGISTRY.links(KEY).encodeFunctionCall());
    return Integer.parseInt(anvil.rpc("eth_call", call, "latest").stringValue().substring(66), 16);
  }

  @Test
  void aChangedListIsSubmittedOnceByTheValidatorWhoseTurnItIs() throws Exception {
    ValidatorDuties first = chain.duties();
    ValidatorDuties second = chain.duties();
    listedCount = 4;
    recordedCount = 4;
    passMinutes(1);
    assertEquals(List.of(), perform(first, 0), "the list is unchanged");

    listedCount = 3;
    passMinutes(1);
    assertEquals(List.of(), perform(second, 1));
    assertEquals(List.of(submission()), perform(first, 0));
    assertEquals(List.of(), perform(first, 0), "in the same minute");

    recordedCount = 3;
    passMinutes(1);
    assertEquals(List.of(), perform(second, 1));
    assertEquals(List.of(), perform(first, 0));

    // The first validator is down for the next change, so the second submits it a minute later.
    listedCount = 4;
    passMinutes(1);
    assertEquals(List.of(), perform(second, 1));
    passMinutes(1);
    assertEquals(List.of(submission()), perform(second, 1));
  }

  @Test
  void lostStakeIsRecordedInTurn() throws Exception {
    ValidatorDuties duties = chain.duties();
    setStake(60);
    passMinutes(1);
    assertEquals(List.of(), perform(duties, 1));
    passMinutes(1);
    assertEquals(List.of(new Sent(registry, NOTE_LOSSES + "0".repeat(64))), perform(duties, 1));
    assertEquals(60, recordedStake());
    passMinutes(1);
    assertEquals(List.of(), perform(duties, 0));
  }

  @Test
  void onlyAGainOfOverATwentiethCausesAHeartbeat() throws Exception {
    ValidatorDuties duties = chain.duties();
    setStake(200);
    passMinutes(EPOCH_MINUTES - 2);
    assertEquals(List.of(), perform(duties, 0), "the registry would not record a gain yet");

    setStake(105);
    passMinutes(2);
    assertEquals(List.of(), perform(duties, 0));

    setStake(106);
    passMinutes(1);
    assertEquals(List.of(new Sent(registry, Selectors.of("awake()"))), perform(duties, 0));
    assertEquals(106, recordedStake());
    passMinutes(1);
    assertEquals(List.of(), perform(duties, 0));
  }

  /** A fault of the only endpoint would make the duties throw. */
  @Test
  void aModuleThatRevertsOrReturnsNothingIsNoEndpointFault() throws Exception {
    ValidatorDuties duties = chain.duties();
    listedCount = 4;
    for (String code : List.of("0x60006000fd", "0x00")) {
      anvil.rpc("anvil_setCode", MODULE.toHex(), code);
      simulated.clear();
      passMinutes(EPOCH_MINUTES);
      assertEquals(List.of(), perform(duties, 0), code);
      assertTrue(simulated.containsAll(List.of(RECORDED_BLOCK, STAKE_OF, NOTE_LOSSES)), code);
      assertEquals(100, recordedStake(), code);
    }
    for (String message :
        List.of(
            "stack underflow (0 <=> 1)",
            "stack limit reached 1024 (1023)",
            "EVM error StackOverflow",
            "return data out of bounds",
            "write protection")) {
      proxy.inject((method, params, response) -> {
        if (params.at("/0/data").asString("").startsWith(STAKE_OF)) {
          response.remove("result");
          response.putObject("error").put("code", -32_000).put("message", message);
        }
      });
      passMinutes(1);
      assertEquals(List.of(), perform(duties, 0), message);
    }
  }

  @Test
  void aFailedReadOfTheModuleIsAnEndpointFault() {
    proxy.inject((method, params, response) -> {
      if (params.at("/0/data").asString("").startsWith(STAKE_OF)) {
        response.remove("result");
        response.putObject("error").put("code", -32_000).put("message", "header not found");
      }
    });
    passMinutes(EPOCH_MINUTES);
    assertThrows(ChainUnavailableException.class, () -> chain.duties().perform(0));
  }

  @Test
  void aModuleThatAnswersEveryCallIsNoHeaderAdapter() throws Exception {
    listedCount = 4;
    recordedCount = -1;
    setStake(60);
    passMinutes(1);
    assertEquals(
        List.of(new Sent(registry, NOTE_LOSSES + "0".repeat(64))), perform(chain.duties(), 0));
  }

  @Test
  void aRejectedListDoesNotKeepLostStakeFromBeingRecorded() throws Exception {
    listedCount = 3;
    recordedCount = 4;
    setStake(60);
    rejectProofs();
    passMinutes(1);
    assertEquals(
        List.of(new Sent(registry, NOTE_LOSSES + "0".repeat(64))), perform(chain.duties(), 0));
  }

  @Test
  void aProofThatKeepsFailingIsLoggedOnce() throws Exception {
    ValidatorDuties duties = chain.duties();
    listedCount = 3;
    rejectProofs();
    Logger logger = (Logger) LoggerFactory.getLogger(StakeDuties.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.setLevel(Level.WARN);
    logger.setAdditive(false);
    logger.addAppender(log);
    try {
      for (int earlier = 0; earlier < 2; earlier++) {
        recordedCount = 4;
        for (int check = 1; check <= 6; check++) {
          passMinutes(1);
          assertEquals(List.of(), perform(duties, 0));
          assertEquals(earlier + (check < 5 ? 0 : 1), log.list.size(), "at check " + check);
        }
        // A check that finds the list recorded resets the count.
        recordedCount = 3;
        passMinutes(1);
        assertEquals(List.of(), perform(duties, 0));
      }
      assertEquals(Level.WARN, log.list.getFirst().getLevel());
      assertTrue(log.list.getFirst().getFormattedMessage().contains(MODULE.toHex()));
    } finally {
      logger.detachAppender(log);
      logger.setAdditive(true);
      logger.setLevel(null);
    }
  }

  private void rejectProofs() {
    proxy.inject((method, params, response) -> {
      rewrite(method, params, response);
      if (params.at("/0/data").asString("").startsWith(Selectors.of("submit(bytes[])"))) {
        response.remove("result");
        response.putObject("error").put("code", 3).put("message", "execution reverted");
      }
    });
  }

  @Test
  void theTurnsStartAgainForTheLossThatFollowsAChangedList() throws Exception {
    ValidatorDuties second = chain.duties();
    listedCount = 3;
    recordedCount = 4;
    passMinutes(1);
    assertEquals(List.of(), perform(second, 1));
    recordedCount = 3;
    setStake(60);
    passMinutes(1);
    assertEquals(List.of(), perform(second, 1));
    passMinutes(1);
    assertEquals(List.of(new Sent(registry, NOTE_LOSSES + "0".repeat(64))), perform(second, 1));
  }

  @Test
  void bondsCauseNoCalls() throws Exception {
    chain.close();
    deploy(BridgeAddress.ZERO);
    ValidatorDuties duties = chain.duties();
    listedCount = 4;
    passMinutes(EPOCH_MINUTES);
    assertEquals(List.of(), perform(duties, 0));
    assertTrue(simulated.contains(Selectors.of("stakeModule()")));
    for (String selector : List.of(RECORDED_BLOCK, GET_VALIDATORS, STAKE_OF, NOTE_LOSSES)) {
      assertFalse(simulated.contains(selector), selector);
    }
  }
}
