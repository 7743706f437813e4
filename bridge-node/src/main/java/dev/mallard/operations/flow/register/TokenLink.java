package dev.mallard.operations.flow.register;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The tokens and rate limits of a connection between two chains of any families. An instance serves
 * one run.
 */
public final class TokenLink {
  private final End left;
  private final End right;
  private final Map<BridgedAsset, LimitChoice> choices;
  private final LimitSetup setup = new LimitSetup();

  private record End(Planner admin, ListedTokens originals) {}

  /**
   * Matches the rate limit options to both chains' tokens, so that an invalid or missing option
   * fails the command before any transaction is sent.
   */
  public TokenLink(Planner one, Planner other, LimitChoices options) throws IOException {
    left = new End(one, new ListedTokens(one, other));
    right = new End(other, new ListedTokens(other, one));
    List<BridgedAsset> assets = new ArrayList<>(left.originals().assets());
    assets.addAll(right.originals().assets());
    choices = options.choose(assets);
    for (var choice : choices.entrySet()) {
      BridgedAsset asset = choice.getKey();
      LimitSetup.check(asset, remote(asset.id().chain()).admin(), choice.getValue());
    }
  }

  /**
   * Fails if one of the given chains could not register a token, and returns the warnings for their
   * administrator. It sends nothing.
   */
  public List<String> check(List<RsmId> administered) throws IOException {
    List<String> warnings = new ArrayList<>();
    for (RsmId chain : administered) {
      List<Plan> _ = planBinding(chain);
      remote(chain).originals().placeholderWarning().ifPresent(warnings::add);
    }
    warnings.addAll(left.originals().issuerWarnings());
    warnings.addAll(right.originals().issuerWarnings());
    return warnings;
  }

  /**
   * Plans the rate limits that were never set, and returns notes for the user about the limits that
   * stay as they are.
   */
  public List<String> chooseLimits() throws IOException {
    for (var choice : choices.entrySet()) {
      BridgedAsset asset = choice.getKey();
      setup.add(asset, remote(asset.id().chain()).admin(), choice.getValue());
    }
    return setup.notes();
  }

  /**
   * Plans a chain's steps in order: the remote token bridge, the tokens, and the limits that {@link
   * #chooseLimits} has chosen.
   */
  public List<Plan> planBinding(RsmId chain) throws IOException {
    Deployment remote = remote(chain).admin().deployment();
    BridgeAddress bridge = remote.tokenBridge().address();
    List<Plan> plans = new ArrayList<>();
    plans.add(
        local(chain)
            .admin()
            .tokenBridge()
            .bindPeer(
                remote.id(),
                bridge,
                remote.inbox().gasNeedsAhead().arrivalGas(Carrier.Kind.TOKEN_BRIDGE),
                "bind the TokenBridge "
                    + TokenText.write(remote, bridge)
                    + " of "
                    + remote.label()));
    plans.addAll(local(chain).originals().planDeposits());
    plans.addAll(remote(chain).originals().planWrapping());
    for (Change limit : setup.changesOn(chain)) {
      plans.add(limit.plan());
    }
    return plans;
  }

  /**
   * Returns the chosen limits that are not set yet, on the chains that have registered the other
   * chain's TokenBridge.
   */
  public List<Change> missingLimits() throws IOException {
    List<Change> missing = new ArrayList<>();
    for (Planner chain : List.of(left.admin(), right.admin())) {
      boolean isBound =
          chain.deployment().tokenBridge().peer(remote(chain.id()).admin().id()).isPresent();
      for (Change change : setup.changesOn(chain.id())) {
        if (isBound && !change.call().isDone()) {
          missing.add(change);
        }
      }
    }
    return missing;
  }

  /**
   * Returns the calls that are still needed to give transfers enough gas on their destination, on
   * the chains that have registered the other chain's TokenBridge.
   */
  public List<Change> missingArrivalGas() throws IOException {
    List<Change> missing = new ArrayList<>();
    for (Planner chain : List.of(left.admin(), right.admin())) {
      Deployment remote = remote(chain.id()).admin().deployment();
      if (chain.deployment().tokenBridge().peer(remote.id()).isPresent()) {
        TokenSetup.raiseArrivalGas(chain, remote).ifPresent(missing::add);
      }
    }
    return missing;
  }

  private End local(RsmId chain) {
    return chain.equals(left.admin().id()) ? left : right;
  }

  private End remote(RsmId chain) {
    return chain.equals(left.admin().id()) ? right : left;
  }
}
