package dev.mallard.picsou;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;

/** Checks the indexes that an application passes. */
final class Indexes {
  private Indexes() {}

  static void require(String name, long index, long min) {
    if (index < min || index >= C3bParameters.SEQUENCE_MAX) {
      throw new IllegalArgumentException(
          name + " must be from " + min + " to 2^62 - 1, got " + index);
    }
  }
}
