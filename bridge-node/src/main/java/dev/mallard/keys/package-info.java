/** The keys of validators and commands: local keystores, remote signers and wallets. */
@NullMarked
package dev.mallard.keys;

import org.jspecify.annotations.NullMarked;
