package dev.mallard.cli.common;

import dev.mallard.node.api.json.Json;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.text.Report;
import java.io.PrintWriter;
import java.io.Writer;
import picocli.CommandLine.Option;

/**
 * The {@code --json} option, and the renderer of every command's {@link Report}. It writes either
 * the text or the JSON form to standard output, whose {@link PrintableWriter} replaces control
 * characters.
 *
 * <p>In the JSON form, amounts are decimal strings, and a field without a value is omitted. Jackson
 * writes a record's {@code @JsonUnwrapped} component last, so a report that wants it earlier needs
 * {@code @JsonPropertyOrder}.
 */
public final class JsonOption extends CommandSupport {
  @Option(
      names = "--json",
      description = "Print one JSON document, with amounts in the smallest unit.")
  private boolean isChosen;

  /** Returns whether {@code --json} was given. */
  public boolean isChosen() {
    return isChosen;
  }

  /**
   * Returns the writer for the text report: standard output, or a writer that discards its input if
   * {@code --json} was given.
   */
  public PrintWriter text() {
    return isChosen ? new PrintWriter(Writer.nullWriter()) : out();
  }

  /** Prints a line of the text report, unless {@code --json} was given. */
  public void printText(String line) {
    text().println(line);
  }

  @Override
  public Feedback feedback() {
    return new Feedback(this::printText, this::warn, this::usageError);
  }

  /** Prints a report in the chosen form, and returns the command's exit code. */
  public int render(Report report) {
    report.lines().forEach(this::printText);
    PrintWriter out = out();
    if (isChosen) {
      out.println(AsciiJson.of(Json.writePretty(report.document())));
    }
    out.flush();
    return switch (report.verdict()) {
      case OK -> ExitCode.OK;
      case FAILED -> ExitCode.FAILED;
      case UNDECIDED -> ExitCode.UNAVAILABLE;
      case MISCONFIGURED -> ExitCode.CONFIG;
    };
  }
}
