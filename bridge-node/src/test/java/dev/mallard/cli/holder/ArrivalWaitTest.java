package dev.mallard.cli.holder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.contracts.Inbox;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;
import org.web3j.abi.EventEncoder;

/** Waits on a mock RPC whose logs lag behind its state, as they can behind a load balancer. */
final class ArrivalWaitTest {
  private static final MessageId ID = MessageId.parse("1-2-1").orElseThrow();
  private static final BridgeAddress CONTRACT = BridgeAddress.fromHex("0x" + "aa".repeat(20));
  private static final String ONE = word(1);

  private final StringWriter out = new StringWriter();
  private final AtomicInteger emptyResponses = new AtomicInteger();

  @Test
  void waitsForTheLogOfAnAcceptedTransfer() throws IOException {
    emptyResponses.set(4);

    assertEquals(ArrivalWait.State.ARRIVED, await(60), out::toString);
  }

  @Test
  void aLogThatNeverComesLeavesTheOutcomeUnknown() throws IOException {
    emptyResponses.set(Integer.MAX_VALUE);

    assertEquals(ArrivalWait.State.SENT, await(0));
    assertTrue(out.toString().contains("its outcome is unknown"), out::toString);
    assertFalse(out.toString().contains("no final result"), out::toString);
  }

  private ArrivalWait.State await(int seconds) throws IOException {
    try (StubHttpServer source = StubHttpServer.responding(request -> respond(1, request));
        StubHttpServer destination = StubHttpServer.responding(request -> respond(2, request));
        Chains chains = new Chains(Access.COMMAND)) {
      return new ArrivalWait(chains, seconds, new AcceptOption(), new PrintWriter(out), _ -> {})
          .await(List.of(chain(1, source), chain(2, destination)), ID)
          .state();
    }
  }

  private static ChainFile chain(long id, StubHttpServer rpc) {
    return new ChainFile(
        new RsmId(id), URI.create(rpc.url()), CONTRACT, CONTRACT, CONTRACT, CONTRACT, 1, List.of());
  }

  private String respond(int chain, String request) {
    if (request.startsWith("[")) {
      return new JsonArray(request)
          .stream()
              .map(each -> respond(chain, each.toString()))
              .collect(Collectors.joining(",", "[", "]"));
    }
    JsonObject call = new JsonObject(request);
    Object result =
        switch (call.getString("method")) {
          case "eth_call" -> "0x" + ONE.repeat(4);
          case "eth_chainId" -> "0x" + chain;
          case "eth_getCode" -> "0x";
          case "eth_getLogs" ->
              emptyResponses.getAndDecrement() > 0 ? JsonArray.of() : JsonArray.of(delivered());
          case "eth_getBlockByNumber" ->
              JsonObject.of(
                  "number",
                  "0x1",
                  "timestamp",
                  "0x1",
                  "hash",
                  "0x" + ONE,
                  "parentHash",
                  "0x" + ONE);
          case "eth_getTransactionReceipt" ->
              delivered()
                  .put("status", "0x1")
                  .put("gasUsed", "0x1")
                  .put("logs", JsonArray.of(delivered()));
          default -> "0x1";
        };
    return JsonObject.of("jsonrpc", "2.0", "id", call.getValue("id"), "result", result).encode();
  }

  /** Returns the log of a delivery that executed the stream's first entry. */
  private static JsonObject delivered() {
    String outcomes = Bytes32.rightPad(Bytes.of(Outcome.EXECUTED.code())).toUnprefixedHexString();
    return new JsonObject()
        .put("address", CONTRACT.toHex())
        .put("blockNumber", "0x1")
        .put("blockHash", "0x" + ONE)
        .put("logIndex", "0x0")
        .put("transactionHash", "0x" + ONE)
        .put("topics", JsonArray.of(EventEncoder.encode(Inbox.DELIVERED_EVENT), "0x" + ONE))
        .put("data", "0x" + ONE.repeat(5) + word(6 * Bytes32.SIZE) + ONE + outcomes);
  }

  private static String word(int value) {
    return Bytes32.leftPad(Bytes.minimalBytes(value)).toUnprefixedHexString();
  }
}
