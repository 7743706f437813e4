package dev.mallard.operations.family.model.deploy;

import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The channels through which a family reports to the operator.
 *
 * @param usageErrors creates the exception for an invalid option
 */
public record Feedback(
    Consumer<String> lines,
    Consumer<String> warnings,
    Function<String, RuntimeException> usageErrors) {
  public void println(String line) {
    lines.accept(line);
  }

  public void warn(String warning) {
    warnings.accept(warning);
  }

  public RuntimeException usageError(String message) {
    return usageErrors.apply(message);
  }

  /** Throws a usage error unless the condition holds. */
  public void require(boolean condition, String error) {
    if (!condition) {
      throw usageError(error);
    }
  }
}
