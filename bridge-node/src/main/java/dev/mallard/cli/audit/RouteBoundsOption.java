package dev.mallard.cli.audit;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.config.input.PastedText;
import dev.mallard.operations.family.model.audit.RouteBounds;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option by which {@code audit} and {@code watch} check a longer history of a token route. */
public final class RouteBoundsOption extends CommandSupport {
  @Option(
      names = RouteBounds.OPTION,
      paramLabel = "N",
      description =
          "Check the newest N transfers, payments, rejections and waiting payouts of each token route"
              + " (default: 50000 of each, but 1024 waiting payouts). A route with more is unverified."
              + " Only audit accepts all, and reads more than 1024 waiting payouts.")
  private @Nullable String typed;

  /**
   * Returns how many of a token route's transfers, payouts and other records a watcher checks. The
   * bounds must be finite, because any sender could otherwise grow the watcher's heap and requests
   * at will.
   */
  public RouteBounds watcherBounds() {
    RouteBounds chosen = bounds();
    require(
        chosen.records() < Integer.MAX_VALUE,
        RouteBounds.OPTION
            + " all would let any sender exhaust the watcher's memory: give a number, or run `mallard audit "
            + RouteBounds.OPTION
            + " all`");
    return new RouteBounds(
        chosen.records(), Math.min(chosen.waiting(), RouteBounds.DEFAULT.waiting()));
  }

  /**
   * Returns how many of a token route's records an audit checks. An invalid value is a usage error.
   */
  public RouteBounds bounds() {
    if (typed == null) {
      return RouteBounds.DEFAULT;
    }
    String value = PastedText.trim(typed);
    boolean isAll = value.equalsIgnoreCase("all");
    require(
        isAll || value.matches("[1-9][0-9]{0,8}"),
        RouteBounds.OPTION + " '" + typed + "' must be all, or a number from 1 to 999999999");
    int count = isAll ? Integer.MAX_VALUE : Integer.parseInt(value);
    return new RouteBounds(count, count);
  }
}
