package dev.mallard.chain.evm.internal.registry;

import static dev.mallard.chain.evm.internal.registry.QbftBlocks.CONTRACT;
import static dev.mallard.chain.evm.internal.registry.QbftBlocks.HEADERS;
import static dev.mallard.chain.evm.internal.registry.QbftBlocks.block;
import static dev.mallard.chain.evm.internal.registry.QbftBlocks.validator;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.QbftHeader;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

@Tag("EPOCH-10")
final class QbftReaderTest {
  private static final BridgeAddress RECORDED_CONTRACT = validator(0x8888);

  private final NavigableMap<Long, JsonNode> blocks = new TreeMap<>();
  private final QbftReader reader = new QbftReader(this::respond);
  private RpcResponse nodeInfo =
      new RpcResponse.Failure(RpcResponse.NO_SUCH_METHOD, "the method does not exist", "");

  private RpcResponse respond(RpcCall call) {
    if (call.method().equals("admin_nodeInfo")) {
      return nodeInfo;
    }
    assertEquals("eth_getBlockByNumber", call.method());
    String tag = (String) call.params().getFirst();
    long number = tag.equals("latest") ? blocks.lastKey() : Long.decode(tag);
    return new RpcResponse.Result(blocks.getOrDefault(number, NullNode.getInstance()));
  }

  private void add(JsonNode block) {
    blocks.put(Long.decode(block.get("number").stringValue()), block);
  }

  /** Appends one block for each proposer. The first block of a chain has the number 0. */
  private void propose(int validatorCount, int... proposers) {
    for (int proposer : proposers) {
      add(block(blocks.isEmpty() ? 0 : blocks.lastKey() + 1, proposer, validatorCount));
    }
  }

  private List<Long> proof(int recordedCount) throws EndpointFaultException {
    return reader.proof(recordedCount).stream().map(QbftHeader::number).toList();
  }

  /** Serves the recorded configuration, and returns it for the caller to change. */
  private ObjectNode serveConfig() {
    ObjectNode config = (ObjectNode) CONTRACT.get("config").deepCopy();
    ObjectNode info = JsonMapper.shared().createObjectNode();
    info.putObject("protocols").putObject("eth").set("config", config);
    nodeInfo = new RpcResponse.Result(info);
    return config;
  }

  private static EndpointFaultException httpFault(int status, String body) {
    return new EndpointFaultException(body, new HttpStatusException(status, "", body));
  }

  @Test
  void aRefusedAdminMethodRevealsNoContract() throws Exception {
    for (int status : List.of(403, 405)) {
      assertEquals(
          Optional.empty(),
          failingWith(httpFault(status, "use another method")).validatorContract(),
          "status " + status);
    }
    add(CONTRACT.get("block"));
    for (String message :
        List.of(
            "method not allowed",
            "admin_nodeInfo is not available on this plan",
            "Method not supported",
            "Method not enabled",
            "rpc method is not whitelisted",
            "Unsupported method: admin_nodeInfo",
            "Unauthorized")) {
      nodeInfo = new RpcResponse.Failure(-32_000, message, "");
      assertEquals(Optional.empty(), reader.validatorContract(), message);
    }
  }

  @Test
  void anyOtherFailureOfTheAdminMethodIsThrown() {
    for (EndpointFaultException fault :
        List.of(
            new EndpointFaultException("no response", new TimeoutException()),
            httpFault(408, ""),
            httpFault(429, ""),
            httpFault(500, ""),
            httpFault(503, "service not available"))) {
      assertThrows(
          EndpointFaultException.class, failingWith(fault)::validatorContract, fault::getMessage);
    }
    add(CONTRACT.get("block"));
    for (RpcResponse failure :
        List.of(
            new RpcResponse.Failure(-32_000, "header not found", ""),
            new RpcResponse.Failure(-32_603, "internal error", ""),
            new RpcResponse.Failure(-32_002, "request timed out", ""),
            new RpcResponse.Failure(-32_005, "rate limit exceeded", ""))) {
      nodeInfo = failure;
      assertThrows(EndpointFaultException.class, reader::validatorContract, failure::toString);
    }
  }

  private static QbftReader failingWith(EndpointFaultException fault) {
    return new QbftReader(call -> {
      if (call.method().equals("admin_nodeInfo")) {
        throw fault;
      }
      return new RpcResponse.Result(JsonNodeFactory.instance.objectNode().put("number", "0x1"));
    });
  }

  @Test
  void aVoteOutIsProvedOnceThreeProposersCarryTheNewList() throws Exception {
    // The recording starts at block 171, and the search also reads the blocks before it.
    for (long number = 160; number < 171; number++) {
      add(block(number, 1, 4));
    }
    for (int i = 0; i < 4; i++) {
      add(HEADERS.get("blocks").get(i));
    }
    assertEquals(List.of(171L, 172L, 173L), proof(0));
    for (int i = 4; i < 7; i++) {
      add(HEADERS.get("blocks").get(i));
      assertEquals(List.of(), proof(4), "at block " + blocks.lastKey());
    }
    add(HEADERS.get("blocks").get(7));
    assertEquals(
        HEADERS.get("headers").valueStream().skip(4).limit(3).map(JsonNode::stringValue).toList(),
        reader.proof(4).stream().map(header -> header.encoded().toHexString()).toList());
    assertEquals(List.of(177L), proof(0), "three validators alone need one header");
  }

  @Test
  void aLongerNewListSetsTheNumberOfHeaders() throws Exception {
    propose(7, 1, 2, 3, 4, 5, 6, 7);
    assertEquals(List.of(2L, 3L, 4L, 5L), proof(4));
  }

  @Test
  void aProofSkipsBlocksWithARepeatedProposer() throws Exception {
    propose(4, 4, 4, 1, 2, 3, 2, 2, 1);
    assertEquals(List.of(2L, 3L, 4L), proof(4));
  }

  @Test
  void twoAlternatingProposersProveNothing() throws Exception {
    propose(4, 1, 2, 1, 2, 1, 2, 1, 2, 3);
    assertEquals(List.of(), proof(4));
  }

  @Test
  void aProofDoesNotSpanABlockWithAnotherList() throws Exception {
    propose(4, 4, 1, 2, 3);
    propose(5, 4);
    propose(4, 1, 2, 3);
    assertEquals(List.of(1L, 2L, 3L), proof(4));
  }

  @Test
  void theSearchEndsEightBlocksBeyondTheNeededNumber() throws Exception {
    propose(4, 1, 1, 2, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3);
    assertEquals(List.of(1L, 2L, 3L), proof(4));
    propose(4, 3);
    assertEquals(List.of(), proof(4));
  }

  @Test
  void aProofUsesNeitherTheGenesisBlockNorTheNewestOne() throws Exception {
    for (int proposer = 1; proposer <= 4; proposer++) {
      propose(4, proposer);
      assertEquals(List.of(), proof(0), "at block " + blocks.lastKey());
    }
    propose(4, 1);
    assertEquals(List.of(1L, 2L, 3L), proof(0));
  }

  @Test
  void aChainWithoutAListInItsHeadersHasNoProof() throws Exception {
    add(QbftBlocks.firstRecorded().put("extraData", "0x"));
    assertEquals(Optional.empty(), reader.newestHeader());
    assertEquals(List.of(), proof(0));
    add(CONTRACT.get("block"));
    assertEquals(0x253, reader.newestHeader().orElseThrow().number());
    assertEquals(List.of(), proof(4));
  }

  @Test
  void aMissingBlockIsAnEndpointFault() {
    add(QbftBlocks.firstRecorded());
    assertThrows(EndpointFaultException.BlockUnknown.class, () -> proof(4));
  }

  @Test
  void theValidatorContractIsReadFromTheNodesConfiguration() throws Exception {
    add(CONTRACT.get("block"));
    assertEquals(Optional.empty(), reader.validatorContract(), "without the admin API");
    ObjectNode config = serveConfig();
    assertEquals(Optional.of(RECORDED_CONTRACT), reader.validatorContract());
    config.withObjectProperty("qbft").put("validatorcontractaddress", BridgeAddress.ZERO.toHex());
    assertEquals(Optional.empty(), reader.validatorContract());
    config.remove("qbft");
    assertEquals(Optional.empty(), reader.validatorContract());
    nodeInfo = new RpcResponse.Result(NullNode.getInstance());
    assertEquals(Optional.empty(), reader.validatorContract());
  }

  /** GoQuorum reports the zero address for a transition that changes another setting. */
  @Test
  void theLastTransitionThatNamesAContractApplies() throws Exception {
    ArrayNode transitions = serveConfig().putArray("transitions");
    transitions.addObject().put("block", 10).put("validatorcontractaddress", validator(1).toHex());
    transitions.addObject().put("block", 20).put("validatorcontractaddress", validator(0).toHex());
    transitions.addObject().put("block", 30).put("validatorcontractaddress", validator(2).toHex());
    add(block(9, 1, 0));
    assertEquals(Optional.of(RECORDED_CONTRACT), reader.validatorContract());
    add(block(10, 1, 0));
    assertEquals(Optional.of(validator(1)), reader.validatorContract());
    add(block(29, 1, 0));
    assertEquals(Optional.of(validator(1)), reader.validatorContract());
    add(block(30, 1, 0));
    assertEquals(Optional.of(validator(2)), reader.validatorContract());
  }

  /** The constructor accepts only QBFT headers, so the test installs the runtime code directly. */
  @Test
  void theReaderAndTheContractNeedTheSameNumberOfHeaders(@TempDir Path folder) throws Exception {
    String creation = QbftHeaderStake.BINARY;
    int runtimeStart = creation.indexOf("fe60806040") + 2;
    String contract = RECORDED_CONTRACT.toHex();
    try (Anvil anvil = Anvil.start(folder, 7001)) {
      anvil.rpc("anvil_setCode", contract, "0x" + creation.substring(runtimeStart));
      for (int count : List.of(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 99, 100, 700)) {
        String data =
            BridgeAbi.HEADER_STAKE.headersNeeded(BigInteger.valueOf(count)).encodeFunctionCall();
        JsonNode needed = anvil.rpc("eth_call", Map.of("to", contract, "data", data), "latest");
        assertEquals(
            Integer.decode(needed.stringValue()),
            QbftReader.headersNeeded(count),
            count + " validators");
      }
    }
  }
}
