/** The threads that run a node's chain follower and its blocking calls. */
@NullMarked
package dev.mallard.node.thread;

import org.jspecify.annotations.NullMarked;
