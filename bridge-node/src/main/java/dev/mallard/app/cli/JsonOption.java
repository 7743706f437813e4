package dev.mallard.app.cli;

import dev.mallard.api.json.Json;
import java.io.PrintWriter;
import java.io.Writer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code --json}, for every command that reports. A command writes both forms, and this passes one
 * of them to standard output. Amounts are decimal strings; a field without a value is absent.
 * Jackson writes an unwrapped component last, unless {@code @JsonPropertyOrder} places it.
 */
public final class JsonOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--json",
      description = "Print one JSON document, with amounts in the smallest unit.")
  private boolean isChosen;

  /** Whether the option was given. */
  public boolean isChosen() {
    return isChosen;
  }

  /** For the report as text: standard output, or nowhere with {@code --json}. */
  public PrintWriter text() {
    return isChosen ? new PrintWriter(Writer.nullWriter()) : spec.commandLine().getOut();
  }

  /** A line of the report as text. */
  public void printText(String line) {
    text().println(line);
  }

  /** Ends the report: prints a record as {@link Json} writes it, if that was asked for. */
  public void print(Object document) {
    PrintWriter out = spec.commandLine().getOut();
    if (isChosen) {
      out.println(AsciiJson.of(Json.writePretty(document)));
    }
    out.flush();
  }
}
