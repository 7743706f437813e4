package dev.mallard.chain.cometbft;

import java.io.IOException;
import java.util.List;

/** An untrusted source of signed headers and validator sets. */
interface BlockSource {
  /** Returns the header at the given height, with its commit. */
  SignedHeader signedHeader(long height) throws IOException;

  /** Returns the validators at the given height, in the order of the set. */
  List<CometValidator> validators(long height) throws IOException;
}
