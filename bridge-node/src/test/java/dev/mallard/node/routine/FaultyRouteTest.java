package dev.mallard.node.routine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.internal.routine.EvmRoutine;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.internal.KnownPayouts;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests that a node still reports the TokenBridge's delayed payouts if a token route in the chain
 * file reverts, or claims more payouts than can be read.
 */
final class FaultyRouteTest {
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final RsmId REMOTE = new RsmId(2);
  private static final BridgeAddress BRIDGE = new RsmId(76).asAddress();
  private static final BridgeAddress ROUTE = new RsmId(77).asAddress();
  private static final String COUNT = Hash.sha3String("delayedCount()").substring(0, 10);
  private static final String DELAYED = Hash.sha3String("delayed(uint256)").substring(0, 10);

  /** The number of delayed payouts: one more than a node reads in a single poll. */
  private static final int PAYOUTS = KnownPayouts.READS_MAX + 1;

  enum Fault {
    INVALID_OPCODE,
    HUGE_COUNT
  }

  @ParameterizedTest
  @EnumSource
  void theBridgesPayoutsAreReportedOnceTheyAreRead(Fault fault, @TempDir Path folder)
      throws IOException {
    try (StubHttpServer rpc =
        StubHttpServer.responding(body -> respond(JSON.readTree(body), fault).toString())) {
      RpcPool pool = RpcPool.of(new RsmId(1), List.of(URI.create(rpc.url())), ChainProfile.NONE);
      Instant now = Instant.parse("2030-01-01T00:00:00Z");
      Releases node =
          new Releases(
              new EvmRoutine(pool, BridgeAddress.ZERO, Optional.of(BRIDGE), List.of(ROUTE), null),
              BridgeAddress.ZERO,
              new DailyBudget(new RoutineRecords(folder), "release", BigInteger.ZERO, () -> now),
              (_, _) -> Optional.empty());
      node.poll(Rounds.at(now, new Turn(0, 1)));
      assertFalse(node.hasReportedAll());
      node.poll(Rounds.at(now, new Turn(0, 1)));
      assertEquals(PAYOUTS, node.reports().get(REMOTE).waiting());
      assertTrue(node.hasReportedAll(), "the metrics are absent");
    }
  }

  private static JsonNode respond(JsonNode request, Fault fault) {
    if (request.isArray()) {
      ArrayNode batch = JSON.createArrayNode();
      request.forEach(one -> batch.add(respond(one, fault)));
      return batch;
    }
    ObjectNode response = JSON.createObjectNode().put("jsonrpc", "2.0");
    response.set("id", request.get("id"));
    if (request.get("method").asString().equals("eth_chainId")) {
      return response.put("result", "0x1");
    }
    String data = request.at("/params/0/data").asString();
    if (request.at("/params/0/to").asString().equals(BRIDGE.toHex())) {
      return response.put(
          "result",
          data.startsWith(DELAYED)
              ? words(1, 1, 1, REMOTE.value(), 1)
              : words(data.equals(COUNT) ? PAYOUTS : 0));
    }
    if (fault == Fault.INVALID_OPCODE) {
      response.putObject("error").put("code", -32_000).put("message", "invalid opcode: INVALID");
      return response;
    }
    return response.put("result", words(data.equals(COUNT) ? TransferDelay.ROUTE_NUMBER_MAX : 0));
  }

  private static String words(long... values) {
    return LongStream.of(values)
        .mapToObj(value -> Numeric.toHexStringNoPrefixZeroPadded(BigInteger.valueOf(value), 64))
        .collect(Collectors.joining("", "0x", ""));
  }
}
