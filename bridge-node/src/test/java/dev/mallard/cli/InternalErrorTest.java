package dev.mallard.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.common.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;

final class InternalErrorTest {
  @Command(name = "crash")
  private static final class Crash implements Runnable {
    @Override
    public void run() {
      throw new IllegalStateException("a bug");
    }
  }

  @Test
  void aCrashDoesNotExitAsAFailedCheckDoes() {
    StringWriter err = new StringWriter();
    String[] arguments = {"crash"};
    int code =
        Mallard.commandLineFor(arguments, new Crash())
            .setErr(new PrintWriter(err))
            .execute(arguments);
    assertEquals(ExitCode.SOFTWARE, code);
    assertTrue(err.toString().contains("IllegalStateException: a bug"), err::toString);
  }
}
