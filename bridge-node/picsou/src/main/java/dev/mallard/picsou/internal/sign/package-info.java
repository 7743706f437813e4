/** Creates and recovers the secp256k1 signatures of attestations, acks and handshakes. */
@NullMarked
package dev.mallard.picsou.internal.sign;

import org.jspecify.annotations.NullMarked;
