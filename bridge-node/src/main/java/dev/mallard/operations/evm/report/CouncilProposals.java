package dev.mallard.operations.evm.report;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.admin.CouncilClient.Proposal;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Report;
import dev.mallard.text.TextTable;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a council's proposals, for {@code mallard council show}. */
public final class CouncilProposals {
  private CouncilProposals() {}

  record Document(RsmId chain, List<Vote> proposals, boolean isPartial, List<Call> calls) {}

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

  /**
   * Passes a table of the proposals to {@code text}, and then lists the calls that can be proposed.
   */
  public static Report all(DeployedChain chain, Consumer<String> text) throws IOException {
    CouncilClient council = CouncilClient.open(chain);
    List<Proposal> proposals = council.proposals();
    Optional<String> floodWarning = council.floodWarning();
    floodWarning.ifPresent(text);
    table(proposals, chain.file()).forEach(text);
    text.accept("");
    text.accept("Calls that can be proposed:");
    ContractsVersion version = chain.version();
    List<Call> calls =
        CouncilCall.all().stream()
            .filter(call -> call.refusal(version, true).isEmpty())
            .map(call -> new Call(call.usage(), call.meaning()))
            .toList();
    List<Vote> votes = proposals.stream().map(CouncilProposals::vote).toList();
    return Report.of(
        calls.stream().map(call -> "  " + call.usage() + "\n      " + call.meaning()).toList(),
        new Document(chain.file().id(), votes, floodWarning.isPresent(), calls));
  }

  /** Reports one proposal, with each approving bridge key's share of the stake. */
  public static Report one(DeployedChain chain, long id) throws IOException {
    CouncilClient council = CouncilClient.open(chain);
    Proposal proposal = council.proposal(id);
    List<String> lines = new ArrayList<>();
    lines.add("Proposal " + proposal.id() + ": " + proposal.description());
    lines.add("  " + describeState(proposal));
    lines.add("  " + proposal.approved() + " approve, " + proposal.quorum() + " are needed:");
    List<Approver> approvers = new ArrayList<>();
    council
        .approvers(id)
        .forEach((key, share) -> {
          lines.add("    " + key + "  " + share);
          approvers.add(new Approver(key, share.percent()));
        });
    return Report.of(lines, new Detail(chain.file().id(), vote(proposal), approvers));
  }

  private static List<String> table(List<Proposal> proposals, ChainFile file) {
    if (proposals.isEmpty()) {
      return List.of("There are no proposals in the council of " + file.label() + ".");
    }
    TextTable table = new TextTable(List.of("no", "call", "approved", "needed", "state"));
    for (Proposal proposal : proposals) {
      table.row(
          List.of(
              Long.toString(proposal.id()),
              proposal.description(),
              proposal.approved().toString(),
              proposal.quorum().toString(),
              describeState(proposal)));
    }
    return table.lines();
  }

  /** Describes a proposal's state, and the next step if there is one. */
  public static String describeState(Proposal proposal) {
    if (proposal.isMade()) {
      return "done";
    }
    if (proposal.isOver()) {
      return "expired";
    }
    return proposal.isReady()
        ? "ready: `mallard council approve " + proposal.id() + "`"
        : proposal.readyAt().map(ready -> "waits until " + ready).orElse("too few approvals");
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
