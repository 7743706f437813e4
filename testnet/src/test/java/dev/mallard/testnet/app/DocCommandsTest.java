package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.testnet.rules.MarkdownPages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Tests that every {@code mallard} command in the docs' code blocks and code spans exists, and has
 * the options shown. Values are not converted, because many are placeholders.
 */
final class DocCommandsTest {
  private static final CommandSpec ROOT = MallardTestnet.commandLine().getCommandSpec();
  private static final Pattern CODE = Pattern.compile("(?s)```(\\w*)\n(.*?)```|`([^`]+)`");
  private static final Pattern QUOTED = Pattern.compile("\"(?!\\$\\()[^\"\n]*\"|'[^'\n]*'");
  private static final Pattern SEPARATOR = Pattern.compile("(?m)(^| )#.*|[\n|;&()`]| \\d?[<>] ?");
  private static final Pattern INVOCATION =
      Pattern.compile(
          "^\\s*(?:(?:\\$|do|then|until|sudo(?: -u \\w+)?+|\\w+=\\S*) +)*(?:\\S*/)?mallard +(\\S.*)");

  @Test
  void everyDocumentedCommandAndOptionExists() throws IOException {
    Map<String, String> pages = MarkdownPages.all();
    pages.remove("docs/reference/CLI.md"); // Generated from the commands.
    List<String> found = new ArrayList<>();
    pages.forEach(
        (path, page) -> problems(page).forEach(problem -> found.add(path + ": " + problem)));
    assertEquals("", String.join("\n", found));
  }

  @Test
  void findsUnknownCommandsAndOptions() {
    String page =
        """
        Run `mallard validator
        jion`, or `mallard status --json`.
        ```sh
        ./mallard transfer --token native \\
          --wiat   # --comment
        cd a && sudo -u mallard mallard chek | grep -v x
        ```
        """;
    assertEquals(
        List.of(
            "mallard validator has no jion",
            "mallard transfer has no --wiat",
            "mallard has no chek"),
        problems(page));
  }

  private static List<String> problems(String page) {
    return code(page)
        .flatMap(code -> SEPARATOR.splitAsStream(QUOTED.matcher(code).replaceAll("TEXT")))
        .flatMap(command -> INVOCATION.matcher(command).results())
        .flatMap(invocation -> problem(invocation.group(1)).stream())
        .toList();
  }

  /** Returns the page's code spans and blocks, except diagrams, with continued lines joined. */
  private static Stream<String> code(String page) {
    return CODE.matcher(page)
        .results()
        .filter(code -> !"mermaid".equals(code.group(1)))
        .map(code ->
            code.group(2) == null
                ? code.group(3).replace('\n', ' ')
                : code.group(2).replace("\\\n", " "));
  }

  private static Optional<String> problem(String arguments) {
    CommandSpec command = ROOT;
    Iterator<String> words = List.of(arguments.split("[\\s\\[\\]]+", -1)).iterator();
    while (words.hasNext() && command.unmatchedArgsBindings().isEmpty()) {
      String word = words.next();
      String name = word.split("=", 2)[0];
      OptionSpec option =
          command.optionsMap().getOrDefault(name, command.negatedOptionsMap().get(name));
      if (option != null) {
        if (option.arity().min() > 0 && name.equals(word) && words.hasNext()) {
          words.next();
        }
      } else if (command.subcommands().containsKey(word)) {
        command = command.subcommands().get(word).getCommandSpec();
      } else if (word.matches("--?[a-zA-Z].*")
          || (word.matches("[a-z][\\w./-]*") && command.positionalParameters().isEmpty())) {
        return Optional.of(command.qualifiedName() + " has no " + name);
      }
    }
    return Optional.empty();
  }
}
