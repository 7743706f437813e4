/**
 * Internal: pure helpers that the connectors and the node, including its protocol core, share. They
 * are in this module because both depend on it. They are not part of the library API, and can
 * change in any release.
 */
@NullMarked
package dev.mallard.stake.internal;

import org.jspecify.annotations.NullMarked;
