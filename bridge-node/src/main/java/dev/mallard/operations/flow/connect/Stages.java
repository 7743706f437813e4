package dev.mallard.operations.flow.connect;

import dev.mallard.chain.BundleLimits;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.connect.FirstSet;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.flow.register.TokenLink;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when a chain may take each stage of a connection. None can be undone, so each waits until
 * the remote chain's state confirms that it is safe:
 *
 * <ol>
 *   <li>open the stream, which fixes its first epoch;
 *   <li>once the remote stream is open in a finalized block, register the validator set of its
 *       first epoch;
 *   <li>once both Inboxes trust the correct set, set the message price unless opening has set it,
 *       and register the remote token bridge and the tokens.
 * </ol>
 *
 * <p>Version 1 contracts have no separate first stage: registering the remote validator set also
 * opens the stream. If both chains run version 1, the chain that goes first registers the remote
 * chain's current set, and must replace it if that epoch ends before the remote stream opens.
 */
public final class Stages {
  private Stages() {}

  /**
   * Fails with a remedy if either stream could not be opened, or could be blocked by a bundle that
   * its destination cannot accept. A source that has already registered the other chain's
   * validators is not checked, because its limits on the size of bundles can no longer change.
   */
  public static void requireConnectable(Deployment one, Deployment other) throws IOException {
    requireStream(one, other);
    requireStream(other, one);
  }

  private static void requireStream(Deployment source, Deployment destination) throws IOException {
    if (source.inbox().trustedSet(destination.id()).isPresent()) {
      return;
    }
    SourceLimits limits = source.outbox().limitsTo(destination.id());
    BundleLimits fitting = destination.inbox().fit(limits);
    if (source.outbox().opening(destination.id()).isEmpty()) {
      source.outbox().requireCanOpen();
    } else if (!fitting.equals(limits.bundles())) {
      throw new Refusal(
          (source.label() + " has opened its stream with bundles that are too large")
              + (" for " + destination.label())
              + ": raise that chain's transaction limits, or deploy again");
    }
  }

  /**
   * Returns whether the remote validator set cannot be registered yet because the block in which
   * the remote chain opened its stream is not finalized.
   */
  public static boolean waitsForFinality(Deployment local, Deployment remote) throws IOException {
    SetVerdict set = SetVerdict.read(remote, local);
    return set.needsRegistration()
        && set.firstEpoch().signum() > 0
        && !remote.outbox().isOpenInFinalBlock(local.id());
  }

  /**
   * Returns whether the local chain has the remote validator set, a price and the remote bridge.
   */
  public static boolean isConnected(Deployment local, Deployment remote) throws IOException {
    return local.inbox().trustedSet(remote.id()).isPresent()
        && local.outbox().priceBasis(remote.id()).isSet()
        && local.tokenBridge().peer(remote.id()).isPresent();
  }

  /** Sees a validator set before its registration is planned, and may refuse it. */
  @FunctionalInterface
  interface SetReviewer {
    void review(StakeTable set) throws IOException;
  }

  /** The remaining steps of one stage. */
  record Next(Plan plan, boolean isLast) {}

  /**
   * Plans the stage that a chain can take now, without a review or rate limits, as a test network
   * does. The plan is empty if the chain has finished, or must wait.
   */
  public static Plan planNext(Planner local, Planner remote, BigInteger weiPerGas)
      throws IOException {
    TokenLink tokens = new TokenLink(local, remote, _ -> Map.of());
    return planNext(new Side(local, remote), weiPerGas, tokens, _ -> {}).plan();
  }

  /** Plans the stage that a side can take now. The plan is empty if it must wait. */
  static Next planNext(Side side, BigInteger weiPerGas, TokenLink tokens, SetReviewer reviewer)
      throws IOException {
    Plan opening = planOpening(side.planner(), side.remote(), weiPerGas);
    if (opening.steps().isEmpty()) {
      Optional<FirstSet> set = setToRegister(side.chain(), side.remote());
      if (set.isPresent()) {
        reviewer.review(set.get().validators().table());
        return new Next(
            side.planner().inbox().register(side.remote(), set.get()), /* isLast= */ false);
      }
      if (SetVerdict.areBothValid(side.chain(), side.remote())) {
        return new Next(planLast(side, weiPerGas, tokens), /* isLast= */ true);
      }
    }
    return new Next(opening, /* isLast= */ false);
  }

  /**
   * Returns the remaining steps of the first stage, which opens the stream. It first compares the
   * two chains' records of each other, because the other chain's administrator may have acted
   * meanwhile.
   */
  public static Plan planOpening(Planner local, Deployment remote, BigInteger weiPerGas)
      throws IOException {
    Comparison.requireNoError(Comparison.compare(local.deployment(), remote));
    return local.outbox().open(remote, weiPerGas).remaining();
  }

  /**
   * Returns the remaining steps of the last stage, which sets the message price and registers the
   * remote TokenBridge and the tokens. Both chains' first epochs must be finalized.
   */
  static Plan planLast(Side side, BigInteger weiPerGas, TokenLink tokens) throws IOException {
    Plan price = side.planner().outbox().setFirstPrice(side.remote(), weiPerGas);
    return tokens.planBinding(side.id()).stream().reduce(price, Plan::and).remaining();
  }

  /** Returns the remote validator set to register now, or empty if that is done or must wait. */
  static Optional<FirstSet> setToRegister(Deployment local, Deployment remote) throws IOException {
    SetVerdict set = SetVerdict.read(remote, local);
    if (!set.needsRegistration()) {
      return Optional.empty();
    }
    BigInteger epoch = set.firstEpoch();
    if (epoch.signum() == 0 && !local.outbox().hasOpening() && !remote.outbox().hasOpening()) {
      epoch = BigInteger.valueOf(remote.registry().finalSet().epoch().number());
    } else if (!remote.outbox().isOpenInFinalBlock(local.id())) {
      return Optional.empty();
    }
    String missing = "the registry of " + remote.label() + " has no valid validator set";
    return Optional.of(
        new FirstSet(
            remote.registry().validatorSet(epoch).orElseThrow(() -> new IOException(missing)),
            set.epoch()));
  }
}
