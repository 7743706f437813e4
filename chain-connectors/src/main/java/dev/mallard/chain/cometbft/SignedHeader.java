package dev.mallard.chain.cometbft;

/** A header and its commit, as returned by {@code /commit}. It is not verified yet. */
record SignedHeader(Header header, Commit commit) {}
