/**
 * The transaction runner, through which every command sends. It records each transaction before
 * sending it, so that a repeated command finds it. Start with {@link
 * dev.mallard.bridge.send.Runner}.
 */
@NullMarked
package dev.mallard.bridge.send;

import org.jspecify.annotations.NullMarked;
