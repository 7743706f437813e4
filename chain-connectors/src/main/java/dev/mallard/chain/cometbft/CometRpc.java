package dev.mallard.chain.cometbft;

import dev.mallard.chain.Fence;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A client for CometBFT's RPC (port 26657 by default). The time and size of each response are
 * bounded ([G-4]).
 */
final class CometRpc implements BlockSource {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);
  private static final int RESPONSE_BYTES_MAX = 4 << 20;
  private static final int INTERNAL_ERROR = 500;
  private static final int PAGE_VALIDATORS = 100;

  /** The maximum size of a validator set ([G-4]). CometBFT has the same limit. */
  private static final int VALIDATORS_MAX = 10_000;

  private final HttpEndpoint http;
  private final CometResponseParser parser;

  CometRpc(URI url) {
    this(url, RESPONSE_TIMEOUT);
  }

  CometRpc(URI url, Duration timeout) {
    this.http = new HttpEndpoint(url, timeout, RESPONSE_BYTES_MAX).throttled(timeout);
    this.parser = new CometResponseParser(http::redact);
  }

  @Override
  public SignedHeader signedHeader(long height) throws IOException {
    return parser.signedHeader(get("/commit?height=" + height));
  }

  @Override
  public List<CometValidator> validators(long height) throws IOException {
    List<CometValidator> validators = new ArrayList<>();
    for (int page = 1; ; page++) {
      String query = "height=" + height + "&page=" + page + "&per_page=" + PAGE_VALIDATORS;
      CometResponseParser.Page next = parser.validators(get("/validators?" + query));
      validators.addAll(next.validators());
      if (validators.size() >= next.total()) {
        return validators;
      }
      if (next.validators().size() < PAGE_VALIDATORS || next.total() > VALIDATORS_MAX) {
        throw new IOException(
            "reports "
                + next.total()
                + " validators, but its list is incomplete or exceeds the limit");
      }
    }
  }

  /** Returns the latest block height that the node claims to have. */
  long height() throws IOException {
    return parser.height(get("/status"));
  }

  StateProof proof(Bytes appHash, String key) throws IOException {
    return parser.proof(
        get("/abci_query?prove=true&path=%22" + key + "%22&data=" + appHash.toHexString()));
  }

  CometResponseParser.Admission broadcast(Bytes transaction) throws IOException {
    String call =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"broadcast_tx_sync\",\"params\":[\""
            + transaction.toBase64String()
            + "\"]}";
    try {
      return parser.admission(
          Fence.request(() -> http.post(call.getBytes(StandardCharsets.US_ASCII))));
    } catch (HttpStatusException refusal) {
      return parser.admission(errorBody(refusal));
    }
  }

  private byte[] get(String path) throws IOException {
    try {
      return Fence.request(() -> http.getOrThrow(path));
    } catch (HttpStatusException refusal) {
      return errorBody(refusal);
    }
  }

  /** CometBFT sends its JSON-RPC errors with status 500. Other refusals come from a gateway. */
  private static byte[] errorBody(HttpStatusException refusal) throws IOException {
    if (refusal.status() != INTERNAL_ERROR || !refusal.rawBody().stripLeading().startsWith("{")) {
      throw new IOException(refusal.describe(), refusal);
    }
    return refusal.rawBody().getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the endpoint's URL without credentials. */
  @Override
  public String toString() {
    return http.name();
  }
}
