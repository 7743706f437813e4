/** Tests {@code recover} and {@code resume}, and what a forgery leaves on the chains. */
@NullMarked
package dev.mallard.testnet.commands.recover;

import org.jspecify.annotations.NullMarked;
