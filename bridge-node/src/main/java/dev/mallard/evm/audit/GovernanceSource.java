package dev.mallard.evm.audit;

import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.price.PriceNotices;
import dev.mallard.family.model.guide.Governance;
import dev.mallard.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Reads one chain's pending governance actions, such as council proposals and pauses, for a node to
 * display. Not thread-safe.
 */
public final class GovernanceSource {
  /** The maximum number of a council's newest proposals that each poll reads. */
  static final int PROPOSALS_MAX = 32;

  private final List<RsmId> remotes;
  private final PriceNotices prices = new PriceNotices();
  private final Map<BridgeAddress, TokenMetadata> tokens = ProposalTokens.newCache();

  /** Creates a reader that checks the connections with the given chains. */
  public GovernanceSource(List<RsmId> remotes) {
    this.remotes = List.copyOf(remotes);
  }

  /** Reads the pending governance actions at one block. This call blocks. */
  public Governance governanceAt(PinnedChain pinned) throws IOException {
    return GovernanceReader.read(pinned, remotes, PROPOSALS_MAX, prices, tokens);
  }

  /** Returns whether the price warnings are out of date, or were uncertain and need a retry. */
  public boolean isPriceSearchDue(PinnedChain pinned) {
    return prices.isSearchDue(GovernanceReader.now(pinned));
  }
}
