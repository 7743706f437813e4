package dev.mallard.cli.governance;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.CouncilClient.Proposal;
import dev.mallard.operations.evm.admin.CouncilClient.Share;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.RsmId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code --json} output of {@code mallard council show}. */
record CouncilJson(RsmId chain, List<Vote> proposals, boolean isPartial, List<Call> calls) {

  record Vote(
      long number,
      String call,
      String state,
      BigDecimal approvedPercent,
      BigDecimal neededPercent,
      Optional<Instant> readyAt) {}

  record Call(String usage, String meaning) {}

  /** The output for a single proposal, with the validators that approved it. */
  @JsonPropertyOrder({"chain", "proposal"})
  record Detail(RsmId chain, @JsonUnwrapped Vote proposal, List<Approver> approvers) {}

  record Approver(String bridgeKey, BigDecimal percent) {}

  static CouncilJson of(
      ChainFile chain, List<Proposal> proposals, boolean isPartial, List<CouncilCall> calls) {
    return new CouncilJson(
        chain.id(),
        proposals.stream().map(CouncilJson::vote).toList(),
        isPartial,
        calls.stream().map(call -> new Call(call.usage(), call.meaning())).toList());
  }

  /**
   * Returns the output for a single proposal.
   *
   * @param approvers each approving bridge key's percentage of the stake
   */
  static Detail of(ChainFile chain, Proposal proposal, Map<String, Share> approvers) {
    List<Approver> rows = new ArrayList<>();
    approvers.forEach((key, share) -> rows.add(new Approver(key, share.percent())));
    return new Detail(chain.id(), vote(proposal), rows);
  }

  private static Vote vote(Proposal proposal) {
    return new Vote(
        proposal.id(),
        proposal.text(),
        state(proposal),
        proposal.approved().percent(),
        proposal.quorum().percent(),
        proposal.readyAt());
  }

  private static String state(Proposal proposal) {
    if (proposal.isMade()) {
      return "executed";
    }
    if (proposal.isOver()) {
      return "expired";
    }
    if (proposal.isReady()) {
      return "ready";
    }
    return proposal.readyAt().isPresent() ? "approved" : "open";
  }
}
