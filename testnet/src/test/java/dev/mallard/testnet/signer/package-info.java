/** Tests of bridge keys that a remote signer holds. */
@NullMarked
package dev.mallard.testnet.signer;

import org.jspecify.annotations.NullMarked;
