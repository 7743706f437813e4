/** Builds the JVM's ahead-of-time (AOT) caches for the package and the checkout; see ADR 36. */
@NullMarked
package dev.mallard.cli.cache;

import org.jspecify.annotations.NullMarked;
