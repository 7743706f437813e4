/** Tests {@code probe}, {@code deploy} and {@code connect}, which set up a bridge. */
@NullMarked
package dev.mallard.testnet.commands.deploy;

import org.jspecify.annotations.NullMarked;
