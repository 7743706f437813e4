/**
 * {@code mallard check}, which validates a node's configuration and tests the node's dependencies.
 */
@NullMarked
package dev.mallard.cli.check;

import org.jspecify.annotations.NullMarked;
