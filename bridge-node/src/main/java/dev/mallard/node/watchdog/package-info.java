/**
 * Detects a follower, submitter or signer that has work and makes no progress, and rebuilds it. See
 * docs/adr/0039-a-watchdog-rebuilds-stalled-parts.md.
 */
@NullMarked
package dev.mallard.node.watchdog;

import org.jspecify.annotations.NullMarked;
