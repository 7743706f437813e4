package dev.mallard.testnet.commands.validator;

import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.util.Locale;

/** The API of a bridge node, with as much of its status as the {@code validator} commands read. */
final class StubNodeApi implements AutoCloseable {
  private final StubHttpServer server;
  private volatile String status = "";

  /** Starts an API that gives no status. */
  StubNodeApi() throws IOException {
    server = StubHttpServer.responding(_ -> status);
  }

  int port() {
    return server.port();
  }

  /** Responds as the node of a key, which holds some bundles that its chain has not executed. */
  void hold(String key, long bundles) {
    status =
        String.format(
            Locale.ROOT,
            """
            {"node": {"key": "%s"}, "chain": {"latest": {"number": 9}}, "health": [],
             "streams": [{"id": "2-1", "destinationSide": {"held": %d, "executed": 5}}]}
            """,
            key,
            5 + bundles);
  }

  /** Responds as the node of a key, before it has opened its streams. */
  void startUp(String key) {
    status =
        String.format(
            Locale.ROOT,
            """
            {"node": {"key": "%s"}, "chain": {"latest": {"number": 9}}, "health": [], "streams": []}
            """,
            key);
  }

  @Override
  public void close() {
    server.close();
  }
}
