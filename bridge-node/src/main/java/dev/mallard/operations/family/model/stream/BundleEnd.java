package dev.mallard.operations.family.model.stream;

import dev.mallard.chain.model.StreamPosition;

/** The position after a bundle's last entry, and that bundle's number. */
public record BundleEnd(StreamPosition position, long sequence) {
  /** The state before the first bundle. */
  public static final BundleEnd START = new BundleEnd(StreamPosition.START, 0);
}
