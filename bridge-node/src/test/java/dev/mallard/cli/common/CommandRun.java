package dev.mallard.cli.common;

import dev.mallard.fixture.RawAmounts;
import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;

/** The exit code and captured output of a command that was run with command-line arguments. */
public record CommandRun(int exitCode, String out, String err) {
  public static CommandRun of(Object command, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        new CommandLine(command)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(arguments);
    RawAmounts.assertNone(out + "\n" + err, arguments);
    return new CommandRun(code, out.toString(), err.toString());
  }
}
