package dev.mallard.testnet.scenarios.demo.evidence;

import dev.mallard.testnet.scenarios.epochs.EpochChange;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of the demo's validator set changes.
 *
 * @param epochs the epochs that began, grouped by chain
 * @param skipped descriptions of the changes that were skipped because the stakes do not allow them
 * @param failed descriptions of the changes that were attempted and failed
 */
public record ValidatorChange(List<EpochChange> epochs, List<String> skipped, List<String> failed) {
  /** The empty result: no epoch has begun, and no change was skipped or has failed. */
  public static final ValidatorChange NONE = new ValidatorChange(List.of(), List.of(), List.of());

  public ValidatorChange {
    epochs = List.copyOf(epochs);
    skipped = List.copyOf(skipped);
    failed = List.copyOf(failed);
  }

  /** Returns the concatenation of this result and another. */
  public ValidatorChange plus(ValidatorChange other) {
    return new ValidatorChange(
        concat(epochs, other.epochs), concat(skipped, other.skipped), concat(failed, other.failed));
  }

  private static <T> List<T> concat(List<T> some, List<T> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }
}
