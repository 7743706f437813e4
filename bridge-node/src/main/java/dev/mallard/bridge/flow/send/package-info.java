/**
 * The transaction runner, through which every command sends. It records each transaction before
 * sending it, so that a repeated command finds it. Start with {@link
 * dev.mallard.bridge.flow.send.Runner}.
 */
@NullMarked
package dev.mallard.bridge.flow.send;

import org.jspecify.annotations.NullMarked;
