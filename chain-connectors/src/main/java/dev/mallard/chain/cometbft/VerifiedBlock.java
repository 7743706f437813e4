package dev.mallard.chain.cometbft;

/** A block that is proven final. Only {@link BlockVerifier} makes one. */
record VerifiedBlock(Header header, ValidatorSet validators) {}
