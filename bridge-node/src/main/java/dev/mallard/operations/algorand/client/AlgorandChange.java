package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * An administrative call to one of the bridge's applications. Algorand has no council contract in
 * which validators vote on such calls, so the change is never a proposal: it is either open or
 * done.
 *
 * @param needsAdmin whether only the administrator may make it
 */
public record AlgorandChange(
    AlgorandChain deployment,
    BridgeAddress target,
    AlgorandWallet wallet,
    Step step,
    boolean needsAdmin)
    implements Change {

  @Override
  public Change.Call call() {
    return new Change.Call(deployment.file(), target, "0x", planOf(List.of(step)));
  }

  @Override
  public boolean hasRole() throws IOException {
    return needsAdmin ? admin().equals(wallet.address()) : !wallet.isReadOnly();
  }

  @Override
  public Plan plan() throws IOException {
    return planOf(!step.isDone().holds() && hasRole() ? List.of(step) : List.of());
  }

  @Override
  public Change.Status status() throws IOException {
    if (step.isDone().holds()) {
      return new Change.Status(Change.State.DONE, OptionalLong.empty(), "");
    }
    return new Change.Status(
        Change.State.OPEN,
        OptionalLong.empty(),
        needsAdmin
            ? "its administrator " + admin() + " must run this command"
            : "any account can run this command");
  }

  private Address admin() throws IOException {
    return deployment.reader().globals().admin();
  }

  private Plan planOf(List<Step> steps) {
    return wallet.plan(deployment.id().toString(), steps);
  }
}
