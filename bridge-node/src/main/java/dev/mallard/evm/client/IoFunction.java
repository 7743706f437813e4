package dev.mallard.evm.client;

import java.io.IOException;

/** A function that may read a chain or a file. */
@FunctionalInterface
public interface IoFunction<A, T> {
  /** Blocks. */
  T apply(A argument) throws IOException;
}
