package dev.mallard.cli.common;

import dev.mallard.chain.Printable;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A writer that replaces control characters, so that text from a chain or a peer cannot send escape
 * codes to the terminal. Newlines and tabs pass through.
 */
public final class PrintableWriter extends Writer {
  private static final Pattern WITHIN_A_LINE = Pattern.compile("[^\\t\\n]+");

  private final PrintWriter out;

  private PrintableWriter(PrintWriter out) {
    this.out = out;
  }

  /** Returns a sanitizing writer that writes to {@code out} and flushes after each line. */
  public static PrintWriter over(PrintWriter out) {
    return new PrintWriter(new PrintableWriter(out), true);
  }

  @Override
  public void write(char[] chars, int offset, int length) {
    String text = new String(chars, offset, length);
    out.write(
        WITHIN_A_LINE
            .matcher(text)
            .replaceAll(part -> Matcher.quoteReplacement(Printable.of(part.group()))));
  }

  @Override
  public void flush() {
    out.flush();
  }

  @Override
  public void close() {
    out.close();
  }
}
