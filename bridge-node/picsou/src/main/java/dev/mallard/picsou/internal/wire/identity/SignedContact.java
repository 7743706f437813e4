package dev.mallard.picsou.internal.wire.identity;

import dev.mallard.picsou.internal.c3b.stream.Signature;

/**
 * A contact with an unverified signature. {@link ContactDigest} checks whether the named validator
 * signed it.
 */
public record SignedContact(Contact contact, Signature signature) {}
