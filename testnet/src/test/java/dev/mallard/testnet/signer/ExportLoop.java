package dev.mallard.testnet.signer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.common.ExitCode;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.repeat.Interrupter;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Repeats an exporting command as its user would. */
public final class ExportLoop {
  private static final Pattern FILE =
      Pattern.compile("(?:Wrote|The earlier) (/\\S+[.](?:json|txn))");
  private static final int FILES_MAX = 20;

  private ExportLoop() {}

  /** Signs and sends a file. */
  public interface Owners {
    void execute(Path file) throws Exception;
  }

  public static String options(Object account) {
    return " --export ./out --account " + account;
  }

  static Path file(Result result) {
    String text = result.expect(ExitCode.UNFINISHED).out() + result.err();
    Matcher file = FILE.matcher(text);
    assertTrue(file.find(), text);
    return Path.of(file.group(1));
  }

  /**
   * Repeats a command, and has the owners execute each file that it exports. Returns the first run
   * that exports none. A repeat before a file is executed must name that same file.
   */
  public static Result complete(Interrupter cli, String line, Owners owners) throws Exception {
    for (int files = 0; files < FILES_MAX; files++) {
      Result result = cli.run(line);
      if (result.code() != ExitCode.UNFINISHED) {
        return result;
      }
      assertFalse(result.out().matches("(?s).*  (done:|sending).*"), result.out());
      assertEquals(file(result), file(cli.run(line)));
      owners.execute(file(result));
    }
    throw new AssertionError(line + " never ends");
  }
}
