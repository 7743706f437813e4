package dev.mallard.chain.cometbft;

/** A block that is proven to be final. Only {@link BlockVerifier} creates instances. */
record VerifiedBlock(Header header, ValidatorSet validators) {}
