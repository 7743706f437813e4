package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Signature;

/**
 * An attestation with one replica's signature. An instance received from a peer is untrusted until
 * its signature has been verified.
 */
public record SignedAttestation(Attestation attestation, Signature signature) {}
