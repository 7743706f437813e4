package dev.mallard.testnet.harness.server;

import static dev.mallard.testnet.harness.server.DialectProxy.error;

import dev.mallard.testnet.harness.server.DialectProxy.HttpRefusal;
import dev.mallard.testnet.harness.server.DialectProxy.Rule;
import dev.mallard.testnet.harness.server.DialectProxy.SentTransaction;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Reusable {@code DialectProxy} rules, from which tests compose the behaviour of an RPC client. */
public final class DialectRules {
  public static final long GWEI = 1_000_000_000;

  private static final int ENVELOPE_BYTES = 140;

  public static final Rule NO_FINALIZED_TAG =
      call -> call.params().contains("finalized") ? error(-39001, "Unknown block") : null;

  public static final Rule BFT_HEADERS =
      header("mixHash", "0x63746963616c2062797a616e74696e65206661756c7420746f6c6572616e6365");

  private DialectRules() {}

  public static String hex(long number) {
    return "0x" + Long.toHexString(number);
  }

  public static Rule header(String field, String value) {
    return call -> {
      JsonObject response = call.is("eth_getBlockBy") ? call.forward() : null;
      if (response != null && response.getValue("result") instanceof JsonObject block) {
        block.put(field, value);
      }
      return response;
    };
  }

  public static Rule receipt(String field, String value) {
    return call -> {
      JsonObject response = call.is("eth_getTransactionReceipt") ? call.forward() : null;
      if (response != null && response.getValue("result") instanceof JsonObject receipt) {
        receipt.put(field, value);
      }
      return response;
    };
  }

  public static Rule eachLogTwice() {
    return call -> {
      JsonObject response = call.is("eth_getLogs") ? call.forward() : null;
      if (response != null && response.getValue("result") instanceof JsonArray logs) {
        logs.addAll(logs.copy());
      }
      return response;
    };
  }

  /**
   * Returns a rule that raises each gas estimate by {@code gasPerByte} for each byte of the
   * transaction: its call data, and a fixed size for its other fields.
   */
  public static Rule chargesDataAsGas(long gasPerByte) {
    return call -> {
      JsonObject response = call.is("eth_estimateGas") ? call.forward() : null;
      if (response == null || !(response.getValue("result") instanceof String estimate)) {
        return response;
      }
      JsonObject sent = call.params().getJsonObject(0);
      int bytes = sent.getString("data", "0x").length() / 2 - 1;
      long needed = Long.decode(estimate) + gasPerByte * (ENVELOPE_BYTES + bytes);
      return sent.containsKey("gas") && needed > Long.decode(sent.getString("gas"))
          ? error(-32000, "gas required exceeds allowance")
          : JsonObject.of("result", hex(needed));
    };
  }

  public static Rule result(String method, Object result) {
    return call -> call.is(method) ? JsonObject.of("result", result) : null;
  }

  public static Rule lacks(String method) {
    return call ->
        call.is(method)
            ? error(-32601, "the method " + method + " does not exist/is not available")
            : null;
  }

  public static Rule refuses(Predicate<SentTransaction> matches, String message) {
    return call -> call.sends(matches) ? error(-32000, message) : null;
  }

  /** Returns a rule that rejects the whole HTTP request if one of its calls matches. */
  public static Rule http(Predicate<DialectProxy.Call> matches, int status, String body) {
    return call -> {
      if (matches.test(call)) {
        throw new HttpRefusal(status, body);
      }
      return null;
    };
  }

  /** Returns a predicate that matches the first call of a method, and every nth call after it. */
  public static Predicate<DialectProxy.Call> every(int nth, String methodPrefix) {
    AtomicInteger calls = new AtomicInteger();
    return call -> call.is(methodPrefix) && calls.getAndIncrement() % nth == 0;
  }

  public static Predicate<DialectProxy.Call> rangeOver(int blocks) {
    return call -> call.logBlock("toBlock") - call.logBlock("fromBlock") >= blocks;
  }

  /**
   * Returns a rule that forwards every transaction to the chain, but responds with a gateway
   * timeout.
   */
  public static Rule losesResponses() {
    return call -> {
      if (call.sends(any -> true)) {
        JsonObject _ = call.forward();
        throw new HttpRefusal(504, "<html>Gateway Time-out</html>");
      }
      return null;
    };
  }

  public static Rule keepsLogsOf(int blocks) {
    return call ->
        call.logBlock("fromBlock") >= 0 && call.logBlock("fromBlock") < call.latestBlock() - blocks
            ? error(4444, "pruned history unavailable")
            : null;
  }

  /**
   * Returns a rule that simulates stalled finality: it always reports the same finalized block,
   * which was {@code lag} blocks behind the head when the rule first ran. An {@code eth_call} at
   * that block fails as if its state were pruned.
   */
  public static Rule finalityStuckOnPrunedState(int lag) {
    AtomicReference<JsonObject> finalized = new AtomicReference<>();
    return call -> {
      if (finalized.get() == null) {
        finalized.compareAndSet(
            null,
            call.request("eth_getBlockByNumber", hex(call.latestBlock() - lag), false)
                .getJsonObject("result"));
      }
      JsonObject block = finalized.get();
      boolean isTagged = call.params().contains("finalized");
      if (call.is("eth_call")
          && (isTagged || call.params().encode().contains(block.getString("hash")))) {
        return error(-32000, "historical state is not available");
      }
      return isTagged ? JsonObject.of("result", block) : null;
    };
  }
}
