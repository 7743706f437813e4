package dev.mallard.picsou.internal.c3b.stream;

/**
 * A bundle as received from a peer. None of its content is trusted until it has passed verification
 * ([RECV-1]).
 */
public record OfferedBundle(BundleHeader header, EncodedEntries body, Certificate proof) {}
