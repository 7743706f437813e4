/**
 * The peer-to-peer transport between bridge nodes: mutually authenticated TLS 1.3 connections, peer
 * discovery, bounded queues and batched frames.
 */
@NullMarked
package dev.mallard.net;

import org.jspecify.annotations.NullMarked;
