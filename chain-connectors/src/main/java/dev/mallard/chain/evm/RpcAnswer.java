package dev.mallard.chain.evm;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** What an endpoint said to one call. Untrusted. */
sealed interface RpcAnswer {
  /** What nodes say of a block that they do not have, or whose state they do not have. */
  List<String> UNKNOWN_BLOCK =
      List.of(
          "not found",
          "unknown block",
          "not available",
          "missing trie node",
          "canonical",
          "state unavailable",
          "no state",
          "state at block",
          "unfinalized data",
          "after last accepted block");

  /** History expiry (EIP-4444), and pruning under CometBFT. */
  Pattern PRUNED = Pattern.compile("(?i)^(?!.*\\bstate\\b).*(pruned|lowest height is)");

  /** Rate limits that hosted endpoints report in a response with status 200. */
  Pattern RATE_LIMITED =
      Pattern.compile(
          "(?i)rate.?limit|request rate|too many requests|(per |a |/)(second|minute)|throttl");

  /** JSON-RPC's code for a method that the endpoint does not have. */
  long NO_SUCH_METHOD = -32601;

  /** The method's result, possibly JSON null. */
  record Result(JsonNode value) implements RpcAnswer {}

  /**
   * The method failed.
   *
   * @param data hex of a contract's revert data, or empty
   */
  record Failure(long code, String message, String data) implements RpcAnswer {
    /** The fault that this is, told apart by its message: codes differ between nodes. */
    EndpointFaultException fault() {
      String text = message.toLowerCase(Locale.ROOT);
      String shown = toString();
      if (PRUNED.matcher(message).find()) {
        return new EndpointFaultException.Pruned(shown);
      }
      boolean unknown = UNKNOWN_BLOCK.stream().anyMatch(text::contains);
      return unknown && code != NO_SUCH_METHOD
          ? new EndpointFaultException.BlockUnknown(shown)
          : new EndpointFaultException(shown);
    }

    /** Whether a contract refused. Its reason is free text, and says nothing of the endpoint. */
    boolean isRevert() {
      return data.startsWith("0x") || message.toLowerCase(Locale.ROOT).contains("revert");
    }

    /** The name of the contract's error. */
    String errorName() {
      return new ContractErrors().nameOf(data);
    }

    boolean isRateLimit() {
      return !isRevert()
          && (code == RpcThrottle.TOO_MANY_REQUESTS || RATE_LIMITED.matcher(message).find());
    }

    /** Whether nothing known explains it, so that it may be a limit in unknown words. */
    boolean isUnexplained() {
      return !isRevert()
          && code != NO_SUCH_METHOD
          && fault().getClass() == EndpointFaultException.class;
    }

    @Override
    public String toString() {
      return "error " + code + ": " + message;
    }
  }

  /** The result; a failure is a fault of the endpoint. */
  default JsonNode value() throws EndpointFaultException {
    return switch (this) {
      case Result result -> result.value();
      case Failure failure -> throw failure.fault();
    };
  }

  /** The result, which must not be null. */
  default RpcObject object(String what) throws EndpointFaultException {
    JsonNode value = value();
    if (value.isNull()) {
      throw new EndpointFaultException.BlockUnknown(what + " is not known there");
    }
    return new RpcObject(value);
  }

  /** The result of a contract call. */
  default AbiReader abi(String what) throws EndpointFaultException {
    return new AbiReader(object(what).asData());
  }

  /** As above; an empty result is a fault, and {@code where} completes "no contract at …". */
  default AbiReader abi(String what, String where) throws EndpointFaultException {
    byte[] data = object(what).asData();
    if (data.length == 0) {
      throw new EndpointFaultException("no contract at " + where);
    }
    return new AbiReader(data);
  }
}
