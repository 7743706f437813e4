package dev.mallard.chain.cometbft;

import java.util.List;

/**
 * The header, commit and validators that an RPC endpoint supplies as proof of a block. {@link
 * BlockVerifier} turns them into a {@code VerifiedBlock}.
 */
record UntrustedBlock(Header header, Commit commit, List<CometValidator> validators) {
  UntrustedBlock {
    validators = List.copyOf(validators);
  }
}
