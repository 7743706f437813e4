package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;

/**
 * A shared key prefix, and the direction in which its changes are replicated.
 *
 * @param here the prefix in this cluster
 * @param there the corresponding prefix in the other cluster
 */
public record Share(Key here, Key there, Way way) {
  /** The direction of replication. */
  public enum Way {
    /** This cluster writes the keys, and sends its changes. */
    OUT,
    /** The other chain writes the keys, and this cluster receives the changes. */
    IN,
    /**
     * Both clusters write the keys, and the higher version wins a conflict ({@link
     * ConflictResolver}).
     */
    BOTH
  }

  /**
   * Returns this share as the other cluster declares it: with the two prefixes swapped and the
   * direction reversed.
   */
  Share mirrored() {
    return new Share(there, here, reversed().way);
  }

  /** Returns a share with the same prefixes and the opposite direction. */
  Share reversed() {
    return new Share(
        here,
        there,
        switch (way) {
          case OUT -> Way.IN;
          case IN -> Way.OUT;
          case BOTH -> Way.BOTH;
        });
  }

  KeyRange keys() {
    return KeyRange.below(here);
  }

  /**
   * Returns a human-readable form: both prefixes, each followed by an asterisk, and an arrow for
   * the direction.
   */
  @Override
  public String toString() {
    String arrow =
        switch (way) {
          case OUT -> " -> ";
          case IN -> " <- ";
          case BOTH -> " <-> ";
        };
    return here + "*" + arrow + there + "*";
  }
}
