/**
 * Stores, gossips and resolves the network addresses of peers. The connections that exchange them
 * are opened by {@code PeerDiscovery}, in {@code net.connection}.
 */
@NullMarked
package dev.mallard.picsou.internal.net.discovery;

import org.jspecify.annotations.NullMarked;
