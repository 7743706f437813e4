package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.algorand.internal.transactions.Address;
import java.net.URI;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Reads an algod's version, the range of blocks that it stores, and the applications that an
 * account has created. Only commands need these requests.
 */
public final class AlgodInventory {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final AlgodHttp http;

  /** Creates a client without connecting. The URL carries the API token, if one is needed. */
  public AlgodInventory(URI url) {
    this(url, "");
  }

  /** Creates a client with an API token, which may be empty. One in the URL takes precedence. */
  public AlgodInventory(URI url, String token) {
    this.http = new AlgodHttp(url, token, TIMEOUT);
  }

  /** Returns algod's release, as in "5.0.0". Algod serves it without an API token. */
  public String release() throws AlgodException {
    return http.get(
        "/versions",
        body -> {
          Json build = Json.parse(body).object("build");
          return build.uint63("major")
              + "."
              + build.uint63("minor")
              + "."
              + build.uint63("build_number");
        });
  }

  /** Returns the applications that an account has created, by id, all from the same round. */
  public NavigableMap<Long, Application> createdBy(Address creator) throws AlgodException {
    return http.get(
        "/v2/accounts/" + creator,
        body -> {
          NavigableMap<Long, Application> created = new TreeMap<>();
          for (Json each : Json.parse(body).objects("created-apps")) {
            created.put(each.uint63("id"), Application.of(each));
          }
          return created;
        });
  }

  /** Finds the oldest round after genesis whose block algod still has, by binary search. */
  public BlockHistory history(long lastRound) throws AlgodException {
    long low = 1;
    long high = lastRound;
    while (low < high) {
      long middle = low + (high - low) / 2;
      if (hasBlock(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return new BlockHistory(low, lastRound);
  }

  private boolean hasBlock(long round) throws AlgodException {
    try {
      return http.get("/v2/blocks/" + round + "/hash", body -> Json.parse(body).has("blockHash"));
    } catch (AlgodException.NotFound pruned) {
      return false;
    }
  }
}
