/** The wire format of protocol buffers, for the few messages that chains want in it. */
@NullMarked
package dev.mallard.chain.proto;

import org.jspecify.annotations.NullMarked;
