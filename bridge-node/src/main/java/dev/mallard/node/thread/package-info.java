/** The threads that run a node's chain follower, event loops and worker pools. */
@NullMarked
package dev.mallard.node.thread;

import org.jspecify.annotations.NullMarked;
