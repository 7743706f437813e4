package dev.mallard.operations.family.model.stream;

import dev.mallard.chain.model.StreamPosition;

/**
 * A stream's entry count and running hash after a bundle's last entry, with that bundle's number.
 */
public record BundleEnd(StreamPosition position, long sequence) {
  /** The state before the first bundle. */
  public static final BundleEnd START = new BundleEnd(StreamPosition.START, 0);
}
