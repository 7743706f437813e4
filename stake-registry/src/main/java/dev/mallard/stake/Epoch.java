package dev.mallard.stake;

/**
 * A period during which an RSM's validator set does not change ([EPOCH-1]). Each RSM numbers its
 * own epochs.
 *
 * @param number the epoch number; it starts at 1, so that 0 never identifies a validator set by
 *     accident
 */
public record Epoch(long number) implements Comparable<Epoch> {

  /** The first epoch, whose validator set the operator configures (weak subjectivity). */
  public static final Epoch FIRST = new Epoch(1);

  public Epoch {
    if (number < 1) {
      throw new IllegalArgumentException("an epoch number must be at least 1, got " + number);
    }
  }

  public Epoch next() {
    return new Epoch(Math.addExact(number, 1));
  }

  @Override
  public int compareTo(Epoch other) {
    return Long.compare(number, other.number);
  }

  @Override
  public String toString() {
    return Long.toString(number);
  }
}
