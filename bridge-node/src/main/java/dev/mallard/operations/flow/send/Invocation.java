package dev.mallard.operations.flow.send;

import java.io.IOException;
import java.util.Optional;

/**
 * The properties of a command that the executor uses.
 *
 * @param request the command and the arguments that decide what it sends; it is equal for a
 *     repeated command
 * @param isPayment whether the command pays again when it is repeated after its success
 * @param isUrgent whether it must send promptly, and so replaces the account's pending
 *     transactions. Its calls must do no harm if they execute twice
 * @param key the idempotency key
 */
public record Invocation(
    String request,
    boolean isPayment,
    boolean isUrgent,
    Optional<String> key,
    boolean isDryRun,
    User user,
    Optional<ExportRequest> export) {
  /** Describes the sending of a test network, which has no user. */
  static final Invocation UNRECORDED =
      new Invocation(
          "",
          /* isPayment= */ false,
          /* isUrgent= */ false,
          Optional.empty(),
          /* isDryRun= */ false,
          new Nobody());

  private record Nobody() implements User {
    @Override
    public void tell(String line) {}

    @Override
    public void warn(String warning) {}

    @Override
    public boolean confirms(String question) {
      return true;
    }
  }

  /** Describes a command that signs its transactions. */
  public Invocation(
      String request,
      boolean isPayment,
      boolean isUrgent,
      Optional<String> key,
      boolean isDryRun,
      User user) {
    this(request, isPayment, isUrgent, key, isDryRun, user, Optional.empty());
  }

  /**
   * Returns the properties for an urgent plan within this command. Such a plan has records of its
   * own.
   */
  Invocation urgently() {
    return new Invocation(
        request + " urgently",
        /* isPayment= */ false,
        /* isUrgent= */ true,
        Optional.empty(),
        isDryRun,
        user);
  }

  /** The person or script that runs the command. */
  public interface User {
    /** Prints a line. */
    void tell(String line);

    /** Prints a line about the progress of a step. */
    default void tellProgress(String line) {
      tell("  " + line);
    }

    void warn(String warning);

    /** Asks a question, unless the command line has answered it already. */
    boolean confirms(String question) throws IOException;
  }
}
