package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;

/**
 * The keys below a prefix, and which way their changes go.
 *
 * @param here the prefix in this cluster
 * @param there what stands in its place in the other one
 */
public record Share(Key here, Key there, Way way) {
  /** Who writes. */
  public enum Way {
    /** This cluster. */
    OUT,
    /** The other side. */
    IN,
    /** Both; the higher version wins. */
    BOTH
  }

  /** As the other side declares it. */
  Share mirrored() {
    return new Share(there, here, turned().way);
  }

  /** The same keys, going the other way. */
  Share turned() {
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

  /** For people: {@code app/ -> backup/app/}. */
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
