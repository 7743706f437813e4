package dev.mallard.cli.governance;

import dev.mallard.operations.family.model.recover.RecoveryStep.Action;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds of steps in a recovery from a forgery that need a person's decision, because they
 * cannot be undone.
 */
enum Consent {
  SLASH,
  CANCEL,
  RESUME,
  REANCHOR;

  /** Returns the consent that a step needs, if it needs one. */
  static Optional<Consent> neededFor(Action action) {
    return switch (action) {
      case SLASH -> Optional.of(SLASH);
      case CANCEL -> Optional.of(CANCEL);
      case RESUME -> Optional.of(RESUME);
      case REANCHOR, RENEW -> Optional.of(REANCHOR);
      default -> Optional.empty();
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
