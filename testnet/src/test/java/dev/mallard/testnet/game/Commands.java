package dev.mallard.testnet.game;

import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.keys.BridgeKey;
import dev.mallard.testnet.harness.Result;
import java.util.regex.Pattern;

/** Runs {@code mallard} commands on the game's bridge, and fails if one crashes. */
record Commands(GameNetwork network) {
  private static final Pattern CRASH = Pattern.compile("(?m)^\\s+at \\S+\\(|\\wException\\b");

  /** Runs a command, whatever its exit code. */
  Result execute(String line) {
    Result result = mallard(line, "--dir", network.folder());
    assertFalse(
        CRASH.matcher(result.out() + "\n" + result.err()).find(), () -> "a crash in " + result);
    return result;
  }

  /** Runs a command that must succeed, and returns its standard output. */
  String run(String line) {
    return execute(line).succeeds().out();
  }

  /** Runs a command that sends transactions with a key, and must succeed. */
  String run(String line, BridgeKey key) {
    return run(line + " --yes --key " + network.keystore(key));
  }
}
