package dev.mallard.cli.common;

import dev.mallard.node.api.json.Json;
import java.io.PrintWriter;
import java.io.Writer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The {@code --json} option of every command that prints a report. A command produces both the text
 * and the JSON form, and this mixin passes one of them to standard output.
 *
 * <p>In the JSON form, amounts are decimal strings, and a field without a value is omitted. Jackson
 * writes a record's {@code @JsonUnwrapped} component last, so a report that wants it earlier needs
 * {@code @JsonPropertyOrder}.
 */
public final class JsonOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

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
    return isChosen ? new PrintWriter(Writer.nullWriter()) : spec.commandLine().getOut();
  }

  /** Prints a line of the text report, unless {@code --json} was given. */
  public void printText(String line) {
    text().println(line);
  }

  /**
   * Ends the report. If {@code --json} was given, prints the document in the format of {@link
   * Json}.
   */
  public void print(Object document) {
    PrintWriter out = spec.commandLine().getOut();
    if (isChosen) {
      out.println(AsciiJson.of(Json.writePretty(document)));
    }
    out.flush();
  }
}
