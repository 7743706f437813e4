/**
 * The peer-to-peer transport between bridge nodes: mutually authenticated TLS 1.3 connections, peer
 * discovery, bounded queues and batched frames.
 *
 * <p>Each pair of validators keeps one connection, which the node with the smaller id dials. Each
 * side first sends a Hello, in which its bridge key signs its TLS key, so no certificate authority
 * is needed. The protection level {@code PLAIN} omits TLS. Validators sign their network addresses
 * (contacts), and nodes gossip them. Delivery is best effort: a message to a disconnected or slow
 * peer is dropped, and the protocol recovers it. Every queue, rate and timeout is bounded, because
 * any peer may be Byzantine ([G-4]).
 */
@NullMarked
package dev.mallard.picsou.internal.net;

import org.jspecify.annotations.NullMarked;
