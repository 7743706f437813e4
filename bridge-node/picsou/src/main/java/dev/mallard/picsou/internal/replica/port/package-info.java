/**
 * The services and memory budgets that a replica is given. The node and the simulator each
 * implement the event loop and worker interfaces.
 */
@NullMarked
package dev.mallard.picsou.internal.replica.port;

import org.jspecify.annotations.NullMarked;
