/**
 * A validator's bridge key: local keystores, remote signers, and the secp256k1 implementations that
 * create and verify signatures.
 */
@NullMarked
package dev.mallard.keys;

import org.jspecify.annotations.NullMarked;
