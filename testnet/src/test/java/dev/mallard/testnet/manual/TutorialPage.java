package dev.mallard.testnet.manual;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The steps of a page in {@code docs/tutorials}. A step is an {@code sh} block, or a block after
 * "Save this as `FILE`:". A {@code text} block is the expected output of the step before it.
 */
final class TutorialPage {
  private static final Pattern PART =
      Pattern.compile(
          "(?ms)^#+ (?<heading>[^\n]+)"
              + "|(?:Save this as `(?<file>[^`]+)`:\\s+)?^```(?<language>\\w*)\n(?<body>.*?)^```");

  private final List<Step> remaining = new ArrayList<>();

  /** A shell script, with the heading above it and the lines that it must print. */
  record Step(String heading, String script, String expected) {
    /** Returns the script's lines, with continuation lines joined. */
    List<String> commands() {
      return script.replaceAll("\\\\\n *", "").lines().toList();
    }

    /** Asserts that the output has the expected lines in order. "…" matches any text in a line. */
    void assertPrinted(String output) {
      String actual = output.replaceAll(" +", " ");
      int position = 0;
      for (String line : expected.lines().toList()) {
        String pattern =
            Stream.of(line.strip().replaceAll(" +", " ").split("…", -1))
                .map(Pattern::quote)
                .collect(joining(".*", "(?m)^ ?", " ?$"));
        Matcher found = Pattern.compile(pattern).matcher(actual);
        assertTrue(found.find(position), heading + ": \"" + line + "\" is missing in:\n" + output);
        position = found.end();
      }
    }
  }

  TutorialPage(String name) throws IOException {
    this(name, UnaryOperator.identity());
  }

  /** Reads a page after an edit of its text, such as a change of its ports. */
  TutorialPage(String name, UnaryOperator<String> edit) throws IOException {
    String text = Files.readString(Checkout.find("docs/tutorials/" + name).orElseThrow());
    Matcher part = PART.matcher(edit.apply(text));
    String heading = "";
    while (part.find()) {
      String body = part.group("body");
      if (part.group("heading") != null) {
        heading = part.group("heading");
      } else if (part.group("file") != null) {
        String script = "cat > " + part.group("file") + " <<'EOF'\n" + body + "EOF\n";
        remaining.add(new Step(heading, script, ""));
      } else if (part.group("language").equals("sh")) {
        remaining.add(new Step(heading, body, ""));
      } else if (part.group("language").equals("text")) {
        Step step = remaining.removeLast();
        remaining.add(new Step(step.heading(), step.script(), step.expected() + body));
      } else {
        assertEquals("mermaid", part.group("language"), "no test would run this block:\n" + body);
      }
    }
  }

  /** Removes and returns the steps under the headings that start with the prefix. */
  List<Step> take(String prefix) {
    List<Step> steps =
        remaining.stream().filter(step -> step.heading().startsWith(prefix)).toList();
    assertFalse(steps.isEmpty(), "no step under the heading " + prefix);
    remaining.removeAll(steps);
    return steps;
  }

  /** Removes and returns all steps that are left. */
  List<Step> takeRest() {
    return take("");
  }
}
