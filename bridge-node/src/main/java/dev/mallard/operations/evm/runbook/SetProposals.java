package dev.mallard.operations.evm.runbook;

import dev.mallard.operations.evm.admin.AdminCalls;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.recovery.Divergence;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Verifies a council's proposals to replace the source's validator set. A full check reads the
 * stream's history, and any validator can propose. It therefore runs only once for each distinct
 * call, and only if the call's arguments match the Inbox's last genuine delivery.
 */
final class SetProposals {
  private final AdminCalls calls;
  private final List<String> anchor;
  private final Map<CouncilCall.Invocation, Boolean> verdicts = new HashMap<>();

  SetProposals(AdminCalls calls, Divergence divergence) {
    this.calls = calls;
    this.anchor = AdminCalls.reanchorArguments(divergence);
  }

  boolean isGenuine(CouncilClient council, CouncilClient.Pending proposal) {
    List<String> arguments = proposal.invocation().arguments();
    // Inbox.renewTable has only the first of the arguments of Inbox.reanchor, which is the chain.
    return arguments.equals(anchor.subList(0, arguments.size()))
        && verdicts.computeIfAbsent(proposal.invocation(), _ -> passes(council, proposal.id()));
  }

  private boolean passes(CouncilClient council, long id) {
    try {
      council.verifyProposal(id, calls);
      return true;
    } catch (IOException refuted) {
      return false;
    }
  }
}
