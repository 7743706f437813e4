/** The only code that uses the internal API of Vert.x. */
@NullMarked
package dev.mallard.net.vertx;

import org.jspecify.annotations.NullMarked;
