package dev.mallard.keys;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.jspecify.annotations.Nullable;
import org.web3j.crypto.Keys;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A client of a wallet's JSON-RPC. Callers must verify what it returns. Thread-safe. */
public final class WalletRpc {
  // These two error codes are defined by EIP-1193.
  private static final int USER_REJECTED = 4001;
  private static final int CHAIN_DISCONNECTED = 4901;

  private final Transport transport;
  private volatile @Nullable Dialect dialect;

  private enum Dialect {
    CLEF,
    FRAME,
    STANDARD
  }

  /** Carries requests to a wallet. */
  public interface Transport {
    /** Returns the wallet's location, without secrets. */
    String name();

    /** Sends a request, and waits for its response as long as a person needs to approve it. */
    JsonNode exchange(byte[] request) throws IOException;

    /** Returns a text from the wallet in a form that is safe to print. */
    String quote(String text);
  }

  /** Signals that the wallet has responded with an error. */
  public static final class ErrorResponse extends IOException {
    private static final long serialVersionUID = 1L;

    private final int code;

    ErrorResponse(String message, int code) {
      super(message);
      this.code = code;
    }

    public boolean isRejectedByUser() {
      return code == USER_REJECTED;
    }
  }

  public WalletRpc(Transport transport) {
    this.transport = transport;
  }

  /** Returns whether the wallet signs only transactions that it sends itself. */
  public boolean sendsItself() throws IOException {
    return dialect() == Dialect.FRAME;
  }

  /** Fails unless the wallet responds. It is not asked to sign. */
  public void requireReachable() throws IOException {
    dialect = detect();
  }

  /** Returns the encoded, signed transaction. */
  public Bytes signTransaction(Map<String, String> fields) throws IOException {
    JsonNode result =
        call(
            dialect() == Dialect.CLEF ? "account_signTransaction" : "eth_signTransaction",
            List.of(fields),
            Map.of());
    return bytes(result.isObject() ? result.path("raw") : result);
  }

  /** Has a wallet that {@link #sendsItself} send a transaction, and returns the hash. */
  public Hash32 sendTransaction(long chain, Map<String, String> fields) throws IOException {
    Bytes hash = bytes(call("eth_sendTransaction", List.of(fields), routing(chain)));
    if (hash.size() != Bytes32.SIZE) {
      throw new IOException(this + " returned no transaction hash");
    }
    return Hash32.of(hash.toArray());
  }

  /** Returns the signature of EIP-712 typed data. */
  public Bytes signTypedData(long chain, BridgeAddress account, String json) throws IOException {
    return bytes(
        call(
            dialect() == Dialect.CLEF ? "account_signTypedData" : "eth_signTypedData_v4",
            List.of(Keys.toChecksumAddress(account.toHex()), JsonMapper.shared().readTree(json)),
            routing(chain)));
  }

  /**
   * Returns the extra JSON-RPC member by which the Frame wallet learns a request's chain. Other
   * wallets get none, because they may refuse it.
   */
  private Map<String, String> routing(long chain) throws IOException {
    return dialect() == Dialect.FRAME
        ? Map.of("chainId", "0x" + Long.toHexString(chain))
        : Map.of();
  }

  private Dialect dialect() throws IOException {
    Dialect known = dialect;
    if (known == null) {
      known = detect();
      dialect = known;
    }
    return known;
  }

  private Dialect detect() throws IOException {
    try {
      return call("web3_clientVersion", List.of(), Map.of()).asString("").startsWith("Frame/")
          ? Dialect.FRAME
          : Dialect.STANDARD;
    } catch (ErrorResponse unanswered) {
      if (unanswered.code == CHAIN_DISCONNECTED) {
        return Dialect.FRAME; // Its default chain is switched off.
      }
    }
    try {
      JsonNode _ = call("account_version", List.of(), Map.of());
      return Dialect.CLEF;
    } catch (ErrorResponse unknownMethod) {
      return Dialect.STANDARD;
    }
  }

  private JsonNode call(String method, List<?> params, Map<String, String> members)
      throws IOException {
    ObjectNode request =
        JsonMapper.shared()
            .createObjectNode()
            .put("jsonrpc", "2.0")
            .put("id", 1)
            .put("method", method)
            .putPOJO("params", params);
    members.forEach(request::put);
    JsonNode response;
    try {
      response = transport.exchange(request.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException failure) {
      throw new IOException(this + ": " + failure.getMessage(), failure);
    }
    if (response.hasNonNull("error")) {
      JsonNode error = response.path("error");
      throw new ErrorResponse(
          this + " refused: " + transport.quote(error.path("message").asString("")),
          error.path("code").asInt(0));
    }
    return response.path("result");
  }

  private Bytes bytes(JsonNode result) throws IOException {
    String hex = result.asString("");
    if (!hex.matches("0x\\p{XDigit}+") || hex.length() % 2 != 0) {
      throw new IOException(this + " returned a malformed result");
    }
    return Bytes.fromHexString(hex);
  }

  @Override
  public String toString() {
    return "the wallet at " + transport.name();
  }
}
