/**
 * A minimal protocol buffers reader and writer, deprecated in favour of the classes that protoc
 * generates. They remain because they are part of the released API.
 */
@NullMarked
package dev.mallard.chain.proto;

import org.jspecify.annotations.NullMarked;
