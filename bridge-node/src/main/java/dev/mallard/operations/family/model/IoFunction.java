package dev.mallard.operations.family.model;

import java.io.IOException;

/** A function that may read a chain or a file. */
@FunctionalInterface
public interface IoFunction<A, T> {
  /** Applies the function. This call may block. */
  T apply(A argument) throws IOException;
}
