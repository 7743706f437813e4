package dev.mallard.text;

/** Quotes a value for a shell command that the user is advised to run. */
public final class ShellWord {
  private ShellWord() {}

  /** Returns the text as one word of a POSIX shell, in quotes if it needs them. */
  public static String of(String text) {
    return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
