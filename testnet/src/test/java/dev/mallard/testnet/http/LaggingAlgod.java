package dev.mallard.testnet.http;

import dev.mallard.fixture.ScriptedServer.Exchange;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** An algod backend that stays at one round, with the state that clients had requested by then. */
final class LaggingAlgod implements Balancer.Backend {
  private final Balancer balancer;
  private final long round;
  private final Map<String, Balancer.Reply> snapshot = new HashMap<>();

  LaggingAlgod(Balancer balancer, long round) throws IOException {
    this.balancer = balancer;
    this.round = round;
    for (Exchange request : balancer.requests()) {
      if (request.body().isEmpty()) {
        snapshot.put(Balancer.path(request), balancer.forward(request));
      }
    }
  }

  @Override
  public Balancer.Reply serve(Exchange request) throws IOException {
    String path = Balancer.path(request);
    if (snapshot.containsKey(path)) {
      return snapshot.get(path);
    }
    if (path.startsWith("/v2/transactions/pending/")) {
      return error(404, "could not find the transaction");
    }
    if (path.startsWith("/v2/blocks/") && Long.parseLong(path.split("[/?]", -1)[3]) > round) {
      return error(404, "failed to retrieve information from the ledger");
    }
    if (path.equals("/v2/transactions")) {
      // The tests sign their groups at the real node's round, after this backend has fallen behind.
      return error(
          400,
          "TransactionPool.Remember: txn dead: round "
              + (round + 1)
              + " outside of "
              + (round + 2)
              + "--"
              + (round + 12));
    }
    return balancer.forward(request);
  }

  private static Balancer.Reply error(int status, String message) {
    return new Balancer.Reply(status, "{\"message\":\"" + message + "\"}");
  }
}
