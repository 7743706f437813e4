/**
 * Internal: pure helpers that every module uses, the protocol core included. They are in this
 * module because all others depend on it. They are not part of the library API, and can change in
 * any release.
 */
@NullMarked
package dev.mallard.stake.internal;

import org.jspecify.annotations.NullMarked;
