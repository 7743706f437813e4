/**
 * Cross-cluster consistent broadcast between two replicated state machines. Start with {@link
 * dev.mallard.picsou.Picsou}.
 *
 * <p>This package is the library's whole API. The packages below {@code internal} may change in any
 * release.
 */
@NullMarked
package dev.mallard.picsou;

import org.jspecify.annotations.NullMarked;
