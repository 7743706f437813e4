package dev.mallard.cli.node;

import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.config.ConfigResult;
import dev.mallard.node.reload.ReloadResult;
import dev.mallard.node.reload.ReloadResult.Outcome;
import dev.mallard.node.reload.Reloadable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a running node's configuration again, with the environment and the flags of its start. The
 * node applies all changes or none. One thread calls it.
 */
final class ConfigReload {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigReload.class);

  private final ConfigOptions options;
  private final Reloadable node;
  private ConfigResult.Valid present;

  ConfigReload(ConfigOptions options, ConfigResult.Valid first, Reloadable node) {
    this.options = options;
    this.present = first;
    this.node = node;
  }

  ReloadResult run() {
    ReloadResult result =
        switch (options.read()) {
          case ConfigResult.Valid valid -> adopt(valid);
          case ConfigResult.Invalid invalid ->
              new ReloadResult(Outcome.INVALID, ConfigOptions.describe(options.file(), invalid));
        };
    String lines = String.join("; ", result.lines());
    if (result.outcome() == Outcome.APPLIED) {
      LOG.info("The configuration is reloaded{}", lines.isEmpty() ? "" : ": " + lines);
    } else {
      LOG.warn("The configuration is not reloaded: {}", lines);
    }
    return result;
  }

  private ReloadResult adopt(ConfigResult.Valid next) {
    List<String> keys = present.fixed().changedIn(next.fixed());
    if (!keys.isEmpty()) {
      return new ReloadResult(
          Outcome.NEEDS_RESTART,
          keys.stream().map(key -> "a change of " + key + " needs a restart").toList());
    }
    try {
      options.replaceHttpSettings(next.config());
      List<String> lines = new ArrayList<>(node.reload(next.config()));
      next.warnings().forEach(warning -> lines.add("warning: " + warning));
      present = next;
      return new ReloadResult(Outcome.APPLIED, lines);
    } catch (IOException refused) {
      restoreHttpSettings();
      return new ReloadResult(Outcome.REFUSED, List.of(String.valueOf(refused.getMessage())));
    } catch (RuntimeException bug) {
      restoreHttpSettings();
      throw bug;
    }
  }

  private void restoreHttpSettings() {
    try {
      options.replaceHttpSettings(present.config());
    } catch (IOException unreadable) {
      // The unreadable file is one that a command-line flag names. The same error has therefore
      // kept the new HTTP settings from being applied, so there is nothing to restore.
      LOG.debug("kept the HTTP settings: {}", unreadable.getMessage());
    }
  }
}
