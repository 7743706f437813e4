package dev.mallard.cli.common;

import java.io.Console;
import java.util.Optional;

/** Prompts the user on the interactive terminal, if there is one. */
public interface Terminal {
  /**
   * Prints a prompt and returns the line that the user types; empty if there is no terminal or its
   * input has ended.
   */
  Optional<String> ask(String prompt);

  /**
   * Prints a prompt and returns the line that the user types, without echoing it; empty if there is
   * no terminal or its input has ended.
   */
  Optional<String> askSecret(String prompt);

  /** Returns the terminal of this process. */
  static Terminal ofProcess() {
    Optional<Console> console = Optional.ofNullable(System.console()).filter(Console::isTerminal);
    return new Terminal() {
      @Override
      public Optional<String> ask(String prompt) {
        return console.map(tty -> tty.readLine("%s", prompt));
      }

      @Override
      public Optional<String> askSecret(String prompt) {
        return console.map(tty -> tty.readPassword("%s", prompt)).map(String::new);
      }
    };
  }
}
