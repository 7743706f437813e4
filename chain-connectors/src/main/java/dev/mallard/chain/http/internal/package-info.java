/** The Vert.x set-up that the library's clients and the bridge node share. */
@NullMarked
package dev.mallard.chain.http.internal;

import org.jspecify.annotations.NullMarked;
