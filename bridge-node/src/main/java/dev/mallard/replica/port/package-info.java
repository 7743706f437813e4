/**
 * The interfaces through which a replica reaches threads, disk and network. The node and the
 * simulator each implement them.
 */
@NullMarked
package dev.mallard.replica.port;

import org.jspecify.annotations.NullMarked;
