package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.FailureKind;
import dev.mallard.chain.http.HttpStatusException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** An endpoint's response to one JSON-RPC call. Its content is untrusted. */
public sealed interface RpcResponse {
  /**
   * Phrases in the error messages with which chain nodes report that they lack a block or its
   * state.
   */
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

  /** Matches the error messages for history expiry (EIP-4444) and for pruning under CometBFT. */
  Pattern PRUNED = Pattern.compile("(?i)^(?!.*\\bstate\\b).*(pruned|lowest height is)");

  /** Matches the rate limit errors that hosted endpoints send with HTTP status 200. */
  Pattern RATE_LIMITED =
      Pattern.compile(
          "(?i)rate.?limit|request rate|too many requests|(per |a |/)(second|minute)|throttl");

  /** JSON-RPC's code for a method that the endpoint does not have. */
  long NO_SUCH_METHOD = -32601;

  /** Besu's code for a method whose API is not enabled. */
  long METHOD_NOT_ENABLED = -32604;

  /** The methods that read a block's state. None of them has null as a valid result. */
  Set<String> STATE_METHODS =
      Set.of(
          "eth_call",
          "eth_estimateGas",
          "eth_getBalance",
          "eth_getCode",
          "eth_getStorageAt",
          "eth_getTransactionCount");

  /** A successful response, whose value may be JSON null. */
  record Result(JsonNode value) implements RpcResponse {}

  /**
   * An error response.
   *
   * @param message the text to classify the error by; it may hold a secret, and must not be shown
   * @param data a contract's revert data in hex, or empty
   * @param maskedMessage the text to show
   */
  record Failure(long code, String message, String data, String maskedMessage)
      implements RpcResponse {
    /** Creates an error whose message holds no secret. */
    public Failure(long code, String message, String data) {
      this(code, message, data, message);
    }

    /**
     * Converts this error to an endpoint fault. It is classified by its message, because codes
     * differ between clients.
     */
    public EndpointFaultException fault() {
      String text = message.toLowerCase(Locale.ROOT);
      String shown = toString();
      if (PRUNED.matcher(message).find()) {
        return new EndpointFaultException.Pruned(shown);
      }
      boolean unknown = UNKNOWN_BLOCK.stream().anyMatch(text::contains);
      return unknown && !isMethodMissing()
          ? new EndpointFaultException.BlockUnknown(shown)
          : new EndpointFaultException(shown);
    }

    /**
     * Returns whether this error reports that a contract reverted. Its message may then contain any
     * text that the contract chose, and must not be interpreted as a fault of the endpoint.
     */
    public boolean isRevert() {
      return data.startsWith("0x") || message.toLowerCase(Locale.ROOT).contains("revert");
    }

    /** Returns the name of the error with which the contract reverted. */
    public String errorName() {
      return KnownErrors.describe(data);
    }

    /** Returns whether the endpoint lacks the method, or has not enabled it. */
    public boolean isMethodMissing() {
      return code == NO_SUCH_METHOD || code == METHOD_NOT_ENABLED;
    }

    boolean isRateLimit() {
      return !isRevert()
          && (code == HttpStatusException.TOO_MANY_REQUESTS
              || RATE_LIMITED.matcher(message).find());
    }

    /**
     * Returns true unless the error reports a revert, an unknown method, an unknown block or a
     * pruned block. Any other error may be an endpoint's own way of reporting a size limit.
     */
    public boolean isUnexplained() {
      return !isRevert()
          && !isMethodMissing()
          && fault().getClass() == EndpointFaultException.class;
    }

    @Override
    public String toString() {
      return "error " + code + ": " + maskedMessage;
    }
  }

  /**
   * Returns this response to the given call, or an error in place of the null with which Besu
   * reports a block or state that it lacks.
   */
  default RpcResponse withMissingStateAsError(RpcCall call) {
    return this instanceof Result result
            && result.value().isNull()
            && STATE_METHODS.contains(call.method())
        ? new Failure(0, "the state of this block is not available", "")
        : this;
  }

  /** Returns the result, or throws the corresponding endpoint fault if the call failed. */
  default JsonNode value() throws EndpointFaultException {
    return switch (this) {
      case Result result -> result.value();
      case Failure failure -> throw failure.fault();
    };
  }

  /**
   * Returns the result, and reports a JSON null as an unknown block.
   *
   * @param description names the result in the error message
   */
  default RpcObject object(String description) throws EndpointFaultException {
    JsonNode value = value();
    if (value.isNull()) {
      throw new EndpointFaultException.BlockUnknown(description + " is not known to this endpoint");
    }
    return new RpcObject(value);
  }

  /** Returns a reader for the ABI-encoded result of a contract call. */
  default AbiReader abi(String description) throws EndpointFaultException {
    return new AbiReader(object(description).asData());
  }

  /**
   * Returns a reader for the ABI-encoded result of a contract call, and fails if the result is
   * empty.
   *
   * @param where completes the error message "no contract at …"
   */
  default AbiReader abi(String description, String where) throws EndpointFaultException {
    return abi(description, where, FailureKind.OTHER);
  }

  /** Like {@link #abi(String, String)}, but an empty result fails with the kind {@code ifEmpty}. */
  default AbiReader abi(String description, String where, FailureKind ifEmpty)
      throws EndpointFaultException {
    byte[] data = object(description).asData();
    if (data.length == 0) {
      throw new EndpointFaultException.NotSetUp(ifEmpty, "no contract at " + where);
    }
    return new AbiReader(data);
  }
}
