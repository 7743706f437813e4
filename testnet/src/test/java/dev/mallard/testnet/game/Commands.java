package dev.mallard.testnet.game;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.app.Mallard;
import dev.mallard.fixture.RawAmounts;
import dev.mallard.keys.BridgeKey;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.regex.Pattern;

/** Runs {@code mallard} commands on the game's bridge, and fails if one crashes. */
record Commands(GameNetwork network) {
  private static final Pattern CRASH = Pattern.compile("(?m)^\\s+at \\S+\\(|\\wException\\b");

  record Result(int code, String out, String err) {}

  /** Runs a command, whatever its exit code. */
  Result execute(String line) {
    String[] arguments = (line + " --dir " + network.folder()).split(" ", -1);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Mallard.commandLineFor(arguments)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(arguments);
    String output = out + "\n" + err;
    assertFalse(CRASH.matcher(output).find(), () -> "`" + line + "` crashed:\n" + output);
    RawAmounts.assertNone(output, arguments);
    return new Result(code, out.toString(), err.toString());
  }

  /** Runs a command that must succeed, and returns its standard output. */
  String run(String line) {
    Result result = execute(line);
    assertEquals(0, result.code(), () -> "`" + line + "` failed:\n" + result.out() + result.err());
    return result.out();
  }

  /** Runs a command that sends transactions with a key, and must succeed. */
  String run(String line, BridgeKey key) {
    return run(line + " --yes --key " + network.keystore(key));
  }
}
