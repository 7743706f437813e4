/** Tests of keys that a remote signer, a wallet or a multisignature account holds. */
@NullMarked
package dev.mallard.testnet.signer;

import org.jspecify.annotations.NullMarked;
