package dev.mallard.testnet.commands.watch;

import static dev.mallard.testnet.harness.Cli.mallard;

import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code mallard watch --test-alert} against a server that echoes each request. */
final class WatchTestAlertTest {
  private static final String KEY = "secret00".repeat(4);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | 0 | HOOK | accepted the test alert
          200 | 0 | HOOK --webhook-format alertmanager | accepted the test alert
          202 | 0 | HOOK --webhook-format pagerduty --routing-key-file FILE | accepted the test alert
          200 | 1 | HOOK --webhook-format pagerduty --routing-key-file FILE | responds with 202
          400 | 1 | HOOK --webhook-format pagerduty --routing-key-file FILE | routing_key
          302 | 1 | HOOK | HTTP status 302
          200 | 2 | --poll 1 | needs --webhook
          200 | 2 | --webhook-format alertmanager | --webhook-format needs --webhook
          200 | 2 | HOOK --webhook-format slack | alertmanager
          200 | 2 | HOOK --webhook-format pagerduty | needs --routing-key-file
          200 | 2 | HOOK --routing-key-file FILE | needs --webhook-format
          200 | 2 | HOOK --webhook-format pagerduty --routing-key-file secret | a readable file
          """)
  void theExitCodeTellsWhetherTheAlertWasAccepted(
      int status, int exitCode, String options, String text, @TempDir Path folder)
      throws IOException {
    try (StubHttpServer server =
        StubHttpServer.start(
            "/",
            exchange -> {
              try (exchange) {
                exchange.sendResponseHeaders(status, 0);
                exchange
                    .getResponseBody()
                    .write(exchange.getRequestURI().toString().getBytes(StandardCharsets.UTF_8));
                exchange.getRequestBody().transferTo(exchange.getResponseBody());
              }
            })) {
      Path key = Files.writeString(folder.resolve("key"), KEY + "\n");
      Path arguments =
          Files.writeString(
              folder.resolve("watch.args"),
              "a.toml b.toml --key guardian.json --pause-unchecked never\n"
                  + options
                      .replace("HOOK", "--webhook " + server.url() + "/secret-path")
                      .replace("FILE", key.toString()));
      String[] command = {"watch", "@" + arguments, "--test-alert"};
      mallard(command).expect(exitCode, text).omits("secret");
    }
  }
}
