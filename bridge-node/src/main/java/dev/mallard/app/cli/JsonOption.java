package dev.mallard.app.cli;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/**
 * {@code --json}, for every command that reports. A command writes both forms, and this passes one
 * of them to standard output. Amounts are decimal strings; a field without a value is absent.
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

  /** Ends the report: prints the document if it was asked for, and flushes. */
  public void print(JsonObject document) {
    PrintWriter out = spec.commandLine().getOut();
    if (isChosen) {
      out.println(AsciiJson.of(document.encodePrettily()));
    }
    out.flush();
  }

  /** The same for a Jackson object. */
  public void print(JsonNode document) {
    print(object(document));
  }

  static JsonObject object(JsonNode node) {
    return new JsonObject(node.toString());
  }

  static <T> JsonArray array(List<T> items, Function<T, JsonObject> json) {
    return new JsonArray(items.stream().map(json).toList());
  }
}
