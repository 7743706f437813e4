package dev.mallard.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the errors and warnings about chain IDs and paths in arguments. */
final class ArgumentsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ledger publish --with",
        "ledger unshare --with",
        "ledger send --to",
        "ledger members --id",
        "ledger init --id",
        "mirror promote --with",
        "reconcile start --with"
      })
  void ledgerCommandsAskForANumericChainId(String command) {
    assertFails(command + " Alpha", 2, "'Alpha' is not a numeric chain ID");
  }

  @Test
  void aPathWithAVariableIsTakenLiterallyWithAWarning() {
    assertFails("fingerprint $X/absent.toml", 1, "is taken literally, as a relative path");
    assertFails(
        "audit --chain ~ann/a.toml --chain ~ann/b.toml", 69, "warning: --chain is taken literally");
  }

  @Test
  void eachNameAndAliasCreatesOnlyItsOwnCommand() {
    var all = Mallard.commandLine().getSubcommands();
    all.forEach((name, command) ->
        assertEquals(
            Set.of("help", "completion").contains(name)
                ? all.keySet()
                : command.getCommandSpec().names(),
            Mallard.commandLineFor(new String[] {name}).getSubcommands().keySet()));
  }

  private static void assertFails(String command, int exitCode, String message) {
    String[] arguments = command.split(" ", -1);
    StringWriter err = new StringWriter();
    int code = Mallard.commandLineFor(arguments).setErr(new PrintWriter(err)).execute(arguments);
    assertEquals(exitCode, code, err::toString);
    assertTrue(err.toString().contains(message), err::toString);
  }
}
