/**
 * Wraps the internal API of Vert.x, which any Vert.x release may change. No other package uses that
 * API.
 */
@NullMarked
package dev.mallard.picsou.internal.net.vertx;

import org.jspecify.annotations.NullMarked;
