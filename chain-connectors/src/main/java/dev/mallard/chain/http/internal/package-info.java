/** The networking code that the library's clients and the bridge node share. */
@NullMarked
package dev.mallard.chain.http.internal;

import org.jspecify.annotations.NullMarked;
