package dev.mallard.testnet.responses;

import dev.mallard.testnet.repeat.ObservedChain;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * One call of a run. For algod, the method is the request's path, and there are no parameters.
 *
 * @param repeat how many equal calls the run has made before
 */
record RpcCall(ObservedChain chain, String method, JsonArray params, int repeat) {
  /** The responses of a correct endpoint. Each call returns a new copy. */
  @FunctionalInterface
  interface Upstream {
    JsonObject ask(ObservedChain chain, String method, JsonArray params);
  }

  boolean is(String methodPattern) {
    return method.matches(methodPattern);
  }

  boolean sends() {
    return is("eth_send.*|/v2/transactions");
  }

  @Override
  public String toString() {
    String text = params.encode();
    return method + " " + text.substring(0, Math.min(text.length(), 260)) + " #" + repeat;
  }
}
