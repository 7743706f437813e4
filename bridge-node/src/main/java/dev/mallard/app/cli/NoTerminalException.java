package dev.mallard.app.cli;

import java.io.IOException;

/** Signals that a plan needs a confirmation, and that there is no terminal to ask on. */
public final class NoTerminalException extends IOException {
  private static final long serialVersionUID = 1L;

  NoTerminalException() {
    super("there is no terminal to confirm on: add --yes");
  }
}
