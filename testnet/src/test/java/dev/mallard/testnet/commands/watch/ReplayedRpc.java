package dev.mallard.testnet.commands.watch;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.contracts.Outbox;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.web3j.abi.EventEncoder;
import org.web3j.crypto.Hash;

/**
 * A fake EVM endpoint that replays a recorded chain as it was after an earlier step of the test,
 * and can add a fault to its responses.
 */
final class ReplayedRpc {
  private static final String STREAM = Hash.sha3String("stream(uint64)").substring(0, 10);

  enum Fault {
    NONE,
    LAGGING,
    BALANCED,
    UNREACHABLE,
    PRUNED_LOGS,
    PRUNED_STATE,
    FORKED_LOGS,
    ONE_FALSE_STATE,
    ONE_STALE_STATE,
    /** Only a minority of a chain's endpoints may have this fault or {@code STALE_STATE}. */
    FALSE_STATE,
    STALE_STATE
  }

  /** A chain, its height after each step, and its responses. A step is final after the next one. */
  record Recording(HttpEndpoint chain, List<Long> heights, Map<String, String> responses) {
    JsonObject ask(String method, JsonArray params) {
      String request =
          JsonObject.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params).encode();
      return new JsonObject(
          responses.computeIfAbsent(
              request,
              _ -> {
                try {
                  return new String(
                      chain.post(request.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
                } catch (IOException failure) {
                  throw new UncheckedIOException(failure);
                }
              }));
    }
  }

  private final Recording recording;
  private Fault fault = Fault.NONE;
  private SplittableRandom random = new SplittableRandom(0);
  private int step;
  private int readsUntilFault;

  ReplayedRpc(Recording recording) {
    this.recording = recording;
  }

  synchronized void moveTo(int next, Fault nextFault, long seed) {
    random = new SplittableRandom(seed);
    fault = nextFault;
    step = fault == Fault.LAGGING ? random.nextInt(next) : next;
    readsUntilFault = random.nextInt(3);
  }

  /** Returns the response to a request or a batch, or empty to drop the connection. */
  synchronized Optional<String> respond(String body) {
    int backend = fault == Fault.BALANCED && random.nextBoolean() ? random.nextInt(step) : step;
    if (fault == Fault.UNREACHABLE) {
      return Optional.empty();
    }
    return Optional.of(
        body.startsWith("[")
            ? new JsonArray(
                    new JsonArray(body)
                        .stream().map(one -> respond((JsonObject) one, backend)).toList())
                .encode()
            : respond(new JsonObject(body), backend).encode());
  }

  private JsonObject respond(JsonObject request, int backend) {
    String method = request.getString("method");
    JsonArray params = request.getJsonArray("params", new JsonArray());
    long head = recording.heights().get(backend);
    JsonObject response =
        switch (method) {
          case "eth_blockNumber" -> JsonObject.of("result", hex(head));
          case "eth_getBlockByNumber" -> {
            long block = number(params.getValue(0), backend);
            yield block > head
                ? new JsonObject().putNull("result")
                : recording.ask(method, params.set(0, hex(block)));
          }
          case "eth_call" -> call(params, number(params.getValue(1), backend), head);
          case "eth_getLogs" -> logs(params, head);
          default -> recording.ask(method, params);
        };
    return response.put("jsonrpc", "2.0").put("id", request.getValue("id"));
  }

  private JsonObject call(JsonArray params, long block, long head) {
    if (block > head || (fault == Fault.PRUNED_STATE && block < head)) {
      return JsonObject.of(
          "error",
          JsonObject.of(
              "code", -32000, "message", block > head ? "header not found" : "missing trie node"));
    }
    boolean isStream = params.encode().contains(STREAM);
    boolean isDue = isStream && readsUntilFault-- == 0;
    boolean isStale = fault == Fault.STALE_STATE || (isDue && fault == Fault.ONE_STALE_STATE);
    JsonObject response =
        recording.ask(
            "eth_call", params.set(1, hex(isStale ? recording.heights().getFirst() : block)));
    if ((isStream && fault == Fault.FALSE_STATE) || (isDue && fault == Fault.ONE_FALSE_STATE)) {
      // The accumulator is the last word.
      String result = response.getString("result");
      response.put("result", flip(result, result.length() - 1));
    }
    return response;
  }

  private JsonObject logs(JsonArray params, long head) {
    JsonArray served = new JsonArray();
    for (Object each :
        recording.ask("eth_getLogs", params).getJsonArray("result", new JsonArray())) {
      JsonObject log = (JsonObject) each;
      if (fault == Fault.FORKED_LOGS
          && log.getJsonArray("topics").contains(EventEncoder.encode(Outbox.SENT_EVENT))) {
        // The accumulator is the seventh word.
        log.put("data", flip(log.getString("data"), 7 * 64));
      }
      if (fault != Fault.PRUNED_LOGS && Long.decode(log.getString("blockNumber")) <= head) {
        served.add(log);
      }
    }
    return JsonObject.of("result", served);
  }

  private long number(Object tag, int backend) {
    return switch (tag) {
      case String text when text.startsWith("0x") -> Long.decode(text);
      case String text when text.equals("finalized") ->
          recording.heights().get(Math.max(0, backend - 1));
      default -> recording.heights().get(backend);
    };
  }

  private static String hex(long number) {
    return "0x" + Long.toHexString(number);
  }

  private static String flip(String hex, int at) {
    return hex.substring(0, at) + (hex.charAt(at) == '0' ? '1' : '0') + hex.substring(at + 1);
  }
}
