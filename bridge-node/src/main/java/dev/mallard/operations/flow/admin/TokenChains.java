package dev.mallard.operations.flow.admin;

import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.operations.flow.register.OriginToken;
import dev.mallard.operations.flow.register.TokenSetup;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds a new token's origin chain and its destinations, and checks that they are connected.
 *
 * @param files all known chains
 * @param origins the chains that may be the token's origin
 * @param named the destinations that the user has chosen; if empty, all connected chains
 */
public record TokenChains(
    Chains chains,
    List<ChainDescriptor> files,
    List<ChainDescriptor> origins,
    List<ChainDescriptor> named,
    Feedback out) {
  private static final String SECOND_TOKEN = "second-token";

  /** The calls that register a token, and the chains that will wrap it. */
  public record Found(TokenSetup.Addition addition, List<Planner> destinations) {
    /**
     * Fails if a token route already carries the token, because wrapping it would create a second
     * token on the destination. The user can accept that risk.
     */
    public void requireNoRoute(Predicate<String> isAccepted) throws IOException {
      OriginToken original = addition.asset().token();
      for (Planner destination : destinations) {
        Optional<String> objection = original.routeObjection(destination.deployment());
        if (objection.isPresent() && !isAccepted.test(SECOND_TOKEN)) {
          throw new Refusal(
              objection.get()
                  + ". Ask the token's issuer to add that chain to the route, or add --accept "
                  + SECOND_TOKEN);
        }
      }
    }
  }

  /**
   * Plans to register a token.
   *
   * @param subject names the token in errors
   * @param given the values to use if the token reports none
   */
  public Found planAddition(
      AccountKey key, BridgeAddress address, String subject, TokenMetadata given)
      throws IOException {
    List<Planner> ends = new ArrayList<>();
    for (ChainDescriptor file : files) {
      if (named.isEmpty() || named.contains(file) || origins.contains(file)) {
        ends.add(chains.open(file).as(key));
      }
    }
    Planner origin =
        origin(
            ends.stream().filter(end -> origins.contains(end.deployment().file())).toList(),
            address,
            subject);
    out.require(
        !named.contains(origin.deployment().file()),
        "--to " + origin.id() + " is the token's origin chain: name another one");
    List<Planner> destinations = destinations(origin, ends, named);
    for (Planner destination : destinations) {
      Comparison.requireNoError(
          Comparison.compareBindings(origin.deployment(), destination.deployment()));
    }
    TokenSetup.Addition addition = TokenSetup.planAddition(origin, address, destinations, given);
    for (ChainDescriptor file : files) {
      if (!named.isEmpty() && !named.contains(file) && addition.opensDepositsTo(file.id())) {
        addition.requireSameDecimals(chains.open(file));
      }
    }
    return new Found(addition, destinations);
  }

  private Planner origin(List<Planner> candidates, BridgeAddress address, String subject)
      throws IOException {
    if (candidates.size() == 1) {
      return candidates.getFirst();
    }
    List<Planner> found = new ArrayList<>();
    for (Planner end : candidates) {
      if (end.deployment().tokenBridge().inspect(address).supply().isPresent()) {
        found.add(end);
      }
    }
    if (found.isEmpty()) {
      throw new IOException("there is no " + subject + " on any of the chains");
    }
    out.require(
        found.size() == 1,
        "several chains have a " + subject + ": name the token's origin chain with --from");
    return found.getFirst();
  }

  private static List<Planner> destinations(
      Planner origin, List<Planner> ends, List<ChainDescriptor> named) throws IOException {
    List<Planner> destinations = new ArrayList<>();
    for (Planner end : ends) {
      if (named.isEmpty()
          ? origin.deployment().tokenBridge().peer(end.id()).isPresent()
          : named.contains(end.deployment().file())) {
        destinations.add(end);
      }
    }
    if (destinations.isEmpty()) {
      throw new IOException(
          (origin.deployment().label() + " is connected to none of the others:")
              + " run `mallard connect` first, or name one with --to");
    }
    return destinations;
  }
}
