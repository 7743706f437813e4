package dev.mallard.cli.watch;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.Converters;
import dev.mallard.config.ApiToken;
import dev.mallard.watcher.webhook.PagerDutyBody;
import dev.mallard.watcher.webhook.Receiver;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the watcher posts its alerts, and in which format. */
final class WebhookOptions extends CommandSupport {
  private static final String FORMAT = "--webhook-format";
  private static final String KEY_FILE = "--routing-key-file";

  @Option(
      names = "--webhook",
      paramLabel = "URL",
      converter = Converters.Url.class,
      description = "Post each alert to this URL as JSON.")
  private @Nullable URI webhook;

  @Option(
      names = FORMAT,
      paramLabel = "FORMAT",
      description = "The webhook's format: mallard (default), alertmanager or pagerduty.")
  private Receiver.Format format = Receiver.Format.MALLARD;

  @Option(
      names = KEY_FILE,
      paramLabel = "FILE",
      description = "A file with the integration key for the format pagerduty.")
  private @Nullable Path keyFile;

  Optional<Receiver> receiver() {
    require(webhook != null || !isGiven(FORMAT), FORMAT + " needs --webhook URL");
    if (format == Receiver.Format.PAGERDUTY) {
      require(keyFile != null, FORMAT + " pagerduty needs " + KEY_FILE);
    } else {
      require(keyFile == null, KEY_FILE + " needs " + FORMAT + " pagerduty");
    }
    Optional<ApiToken> key = Optional.ofNullable(keyFile).map(this::readKey);
    return Optional.ofNullable(webhook).map(url -> new Receiver(url, format, key));
  }

  /**
   * Reads PagerDuty's integration key. The error omits the file's name, because the user may have
   * given the key in its place.
   */
  private ApiToken readKey(Path file) {
    String error =
        KEY_FILE
            + " must name a readable file that holds only PagerDuty's integration key of "
            + PagerDutyBody.ROUTING_KEY_CHARS
            + " characters";
    try {
      ApiToken key = ApiToken.read(file);
      require(key.text().length() == PagerDutyBody.ROUTING_KEY_CHARS, error);
      return key;
    } catch (IOException unreadable) {
      throw usageError(error);
    }
  }
}
