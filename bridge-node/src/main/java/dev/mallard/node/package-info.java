/**
 * The runtime around the core: loops, workers, and who is wired to whom. Starts at {@link
 * dev.mallard.node.MallardNode}.
 */
@NullMarked
package dev.mallard.node;

import org.jspecify.annotations.NullMarked;
