package dev.mallard.family.connect;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.family.Deployment;
import dev.mallard.family.chain.Plan;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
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
   * The validator set that certifies a stream's first entries.
   *
   * @param replacedEpoch the epoch of the stale set that the Inbox holds, or zero if it holds none
   */
  public record FirstSet(NamedTable validators, BigInteger replacedEpoch) {
    /** Describes the set's registration in the imperative. */
    public String describe() {
      StakeTable table = validators.table();
      String step = "register " + Candidates.describe(table.size()) + " of chain " + table.rsm();
      return replacedEpoch.signum() == 0
          ? step
          : step
              + (", replacing the validator set of epoch " + replacedEpoch)
              + (": the stream begins in epoch " + table.epoch().number());
    }
  }

  /**
   * Fails with a remedy if either stream could not be opened, or could be blocked. A chain that has
   * registered the other passes, because its limits can no longer change.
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
          ("chain " + source.id() + " has opened its stream with bundles that are too large")
              + (" for chain " + destination.id())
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
  static boolean isConnected(Deployment local, Deployment remote) throws IOException {
    return local.inbox().trustedSet(remote.id()).isPresent()
        && local.outbox().priceState(remote.id()).isSet()
        && local.tokenBridge().peer(remote.id()).isPresent();
  }

  /** Plans the second stage. */
  @FunctionalInterface
  public interface Registration<P> {
    /** Returns the plan that registers the set. */
    P plan(FirstSet set) throws IOException;
  }

  /** Plans the third stage. */
  @FunctionalInterface
  public interface LastStage<P> {
    /** Returns the stage's remaining steps. */
    P plan() throws IOException;
  }

  /**
   * Returns the plan of the stage that the local chain can take now, or empty if it must wait.
   *
   * @param opening the remaining steps of the first stage
   */
  public static <P extends Plan> Optional<P> planNext(
      Deployment local,
      Deployment remote,
      P opening,
      Registration<P> registration,
      LastStage<P> last)
      throws IOException {
    if (!opening.descriptions().isEmpty()) {
      return Optional.of(opening);
    }
    Optional<FirstSet> set = setToRegister(local, remote);
    if (set.isPresent()) {
      return Optional.of(registration.plan(set.get()));
    }
    return SetVerdict.areBothValid(local, remote) ? Optional.of(last.plan()) : Optional.empty();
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
    String missing = "the registry of chain " + remote.id() + " has no valid validator set";
    return Optional.of(
        new FirstSet(
            remote.registry().validatorSet(epoch).orElseThrow(() -> new IOException(missing)),
            set.epoch()));
  }
}
