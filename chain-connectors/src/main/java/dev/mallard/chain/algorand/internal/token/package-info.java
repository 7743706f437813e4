/**
 * Calls and reads the TokenBridge application. This package is internal and may change in any
 * release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.token;

import org.jspecify.annotations.NullMarked;
