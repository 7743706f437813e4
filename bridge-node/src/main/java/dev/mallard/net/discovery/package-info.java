/** Stores, gossips and resolves the network addresses of peers. */
@NullMarked
package dev.mallard.net.discovery;

import org.jspecify.annotations.NullMarked;
