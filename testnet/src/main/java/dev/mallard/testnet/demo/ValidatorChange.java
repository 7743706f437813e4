package dev.mallard.testnet.demo;

import dev.mallard.testnet.epochs.EpochChange;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of the demo's validator set changes.
 *
 * @param epochs the epochs that began, in chain order
 * @param impossible descriptions of the changes that were skipped because the stakes do not allow
 *     them
 * @param failed descriptions of the changes that were attempted and failed
 */
public record ValidatorChange(
    List<EpochChange> epochs, List<String> impossible, List<String> failed) {
  /** The result before any validator set has changed. */
  static final ValidatorChange NONE = new ValidatorChange(List.of(), List.of(), List.of());

  public ValidatorChange {
    epochs = List.copyOf(epochs);
    impossible = List.copyOf(impossible);
    failed = List.copyOf(failed);
  }

  /** Returns the concatenation of this result and another. */
  ValidatorChange plus(ValidatorChange other) {
    return new ValidatorChange(
        both(epochs, other.epochs), both(impossible, other.impossible), both(failed, other.failed));
  }

  private static <T> List<T> both(List<T> some, List<T> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }
}
