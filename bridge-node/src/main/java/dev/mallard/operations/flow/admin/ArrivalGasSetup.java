package dev.mallard.operations.flow.admin;

import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.connect.Comparison;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Plans the administrator's calls that set the arrival gas: the gas with which the TokenBridge's
 * transfers are executed on their destination chains.
 */
public final class ArrivalGasSetup {
  private final Chains chains;
  private final Optional<ArrivalTarget> chosen;
  private final Consumer<String> out;
  private final List<String> warnings = new ArrayList<>();

  /**
   * Creates a planner that sets the arrival gas to the {@code chosen} target. If the user has
   * chosen none, transfers to each destination get at least the gas that they need there.
   */
  public ArrivalGasSetup(Chains chains, Optional<ArrivalTarget> chosen, Consumer<String> out) {
    this.chains = chains;
    this.chosen = chosen;
    this.out = out;
  }

  /**
   * Returns one call that sets the arrival gas for each connected pair of a source and a
   * destination.
   */
  public List<Change> plan(
      AccountKey key, List<ChainDescriptor> sources, List<ChainDescriptor> destinations)
      throws IOException {
    List<Change> calls = new ArrayList<>();
    for (ChainDescriptor file : sources) {
      Planner source = chains.open(file).as(key);
      for (ChainDescriptor destination : destinations) {
        if (source.deployment().tokenBridge().peer(destination.id()).isPresent()) {
          calls.add(plan(source, chains.open(destination)));
        }
      }
    }
    if (calls.isEmpty()) {
      throw new Refusal(
          "no two of these chains are connected: give both chains' files, or run `mallard connect`");
    }
    return calls;
  }

  /** Returns the warnings about the planned calls. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  private Change plan(Planner source, Deployment destination) throws IOException {
    Comparison.requireNoError(Comparison.compareBindings(source.deployment(), destination));
    long needed = destination.inbox().gasNeedsAhead().arrivalGas(Carrier.Kind.TOKEN_BRIDGE);
    long present = source.deployment().tokenBridge().arrivalGas(destination.id());
    String transfers =
        "Transfers from " + source.deployment().label() + " to " + destination.label();
    out.accept(transfers + " get " + present + " gas, and need " + needed + ".");
    ArrivalTarget target = chosen.orElse(ArrivalTarget.atLeast(needed));
    if (target.gas() < needed) {
      warnings.add(
          "with "
              + target.gas()
              + " gas, some transfers to "
              + destination.label()
              + " fail and are refunded");
    }
    return source.tokenBridge().setArrivalGas(destination.id(), target);
  }
}
