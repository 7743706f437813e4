package dev.mallard.text;

/** Writes a value into a command that the user is advised to run. */
public final class ShellWord {
  private ShellWord() {}

  /** Returns the text as one word of a POSIX shell, in quotes if it needs them. */
  public static String of(String text) {
    return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
