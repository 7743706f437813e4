package dev.mallard.chain.cometbft;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A valid CometBFT validator set: its keys are distinct, every voting power is positive, and the
 * total is small enough that arithmetic on it cannot overflow.
 */
final class ValidatorSet {
  /** The maximum total voting power. CometBFT has the same limit. */
  static final long POWER_MAX = Long.MAX_VALUE / 8;

  private final List<CometValidator> validators;
  private final Map<Bytes, Long> powers;
  private final long totalPower;
  private final Bytes hash;

  private ValidatorSet(List<CometValidator> validators, Map<Bytes, Long> powers, long power) {
    this.validators = List.copyOf(validators);
    this.powers = powers;
    this.totalPower = power;
    this.hash = hash(validators);
  }

  /**
   * Creates a set, or returns empty if the list is empty, repeats a key, or has a non-positive
   * power or an excessive total.
   */
  static Optional<ValidatorSet> of(List<CometValidator> validators) {
    Map<Bytes, Long> powers = new LinkedHashMap<>();
    long sum = 0;
    for (CometValidator validator : validators) {
      boolean isValid = validator.power() > 0 && validator.power() <= POWER_MAX - sum;
      if (!isValid || powers.put(validator.publicKey(), validator.power()) != null) {
        return Optional.empty();
      }
      sum += validator.power();
    }
    return sum == 0 ? Optional.empty() : Optional.of(new ValidatorSet(validators, powers, sum));
  }

  /** Returns the hash by which a header commits to these validators. */
  static Bytes hash(List<CometValidator> validators) {
    return MerkleRoot.of(validators.stream().map(CometValidator::proto).toList());
  }

  /** Returns the validators in the order in which commits list their votes. */
  List<CometValidator> validators() {
    return validators;
  }

  Bytes hash() {
    return hash;
  }

  /** Returns whether this set contains the validator's key, regardless of voting power. */
  boolean has(CometValidator validator) {
    return powers.containsKey(validator.publicKey());
  }

  /**
   * Returns whether the given validators hold more than {@code numerator / 3} of this set's voting
   * power.
   */
  boolean isMoreThanThirds(int numerator, Collection<CometValidator> signers) {
    long signedPower =
        signers.stream()
            .map(CometValidator::publicKey)
            .distinct()
            .mapToLong(key -> powers.getOrDefault(key, 0L))
            .sum();
    return 3 * signedPower > numerator * totalPower;
  }
}
