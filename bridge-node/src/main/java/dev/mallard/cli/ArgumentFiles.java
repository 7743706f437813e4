package dev.mallard.cli;

import dev.mallard.chain.TextFile;
import dev.mallard.config.FileErrors;
import java.io.File;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/**
 * A command line that replaces each {@code @FILE} with the file's words. Picocli's own expansion
 * ends a word at any {@code #} or quote, which cuts URLs and passwords short.
 */
final class ArgumentFiles extends CommandLine {
  /** Matches a comment, a quoted word or value up to the end of its line, or a plain word. */
  private static final Pattern WORD =
      Pattern.compile(
          "(?<comment>#[^\\r\\n]*)"
              + "|(?<option>-[\\w-]+=)?(?<quoted>\"(?:[^\"\\\\\\r\\n]++|\\\\.)*+\"?|'(?:[^'\\\\\\r\\n]++|\\\\.)*+'?)"
              + "|[^\\x00-\\x20]+");

  ArgumentFiles(Object command) {
    super(command);
  }

  @Override
  public ParseResult parseArgs(String... arguments) {
    setExpandAtFiles(false);
    List<String> words = new ArrayList<>();
    for (String argument : arguments) {
      expand(argument, new HashSet<>(), words);
    }
    return super.parseArgs(words.toArray(String[]::new));
  }

  /**
   * Adds an argument to {@code words}, or the file's words if the argument is {@code @FILE}. As in
   * picocli, {@code @@} stands for {@code @}, and the argument is added unchanged if the file is
   * not readable.
   */
  private void expand(String argument, Set<String> visited, List<String> words) {
    if (argument.startsWith("@@")) {
      words.add(argument.substring(1));
      return;
    }
    if (!argument.startsWith("@")
        || argument.length() == 1
        || !new File(argument.substring(1)).canRead()) {
      words.add(argument);
      return;
    }
    File file = new File(argument.substring(1));
    try {
      if (visited.add(file.getAbsolutePath())) {
        for (String word : split(TextFile.read(file.toPath()))) {
          expand(word, visited, words);
        }
      }
    } catch (IOException unreadable) {
      throw new ParameterException(
          this,
          "the argument file " + argument + " cannot be read: " + FileErrors.describe(unreadable),
          unreadable);
    }
  }

  private static List<String> split(String text) throws IOException {
    List<String> words = new ArrayList<>();
    Matcher word = WORD.matcher(text);
    while (word.find()) {
      if (word.group("quoted") != null) {
        // The tokenizer removes the quotes, and decodes escapes such as \n.
        StreamTokenizer quoted = new StreamTokenizer(new StringReader(word.group("quoted")));
        quoted.nextToken();
        words.add(Objects.toString(word.group("option"), "") + quoted.sval);
      } else if (word.group("comment") == null) {
        words.add(word.group());
      }
    }
    return words;
  }
}
