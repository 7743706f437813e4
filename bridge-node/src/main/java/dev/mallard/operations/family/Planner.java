package dev.mallard.operations.family;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.connect.GatewayLinks;
import dev.mallard.operations.family.model.pause.NotGuardianException;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.role.Role;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Plans the transactions of one key on one {@link Deployment}, and sends nothing. */
public interface Planner {
  /** Returns the deployment on which the plans run. */
  Deployment deployment();

  default RsmId id() {
    return deployment().id();
  }

  /** Returns the payer of all these plans. */
  Plan.Payer payer();

  /** Returns the account in the chain's notation. */
  String account();

  /** Returns whether the account may configure the deployment. */
  boolean isAdmin() throws IOException;

  OutboxPlanner outbox();

  InboxPlanner inbox();

  /**
   * Finds how this account manages a bridge key, and fails if it may not act for that key's
   * validator.
   */
  RegistryPlanner registry(BridgeAddress key, Optional<Authorization> authorization)
      throws IOException;

  TokenPlanner tokenBridge();

  TransferPlanner transfers() throws IOException;

  /** The contract through which a chain's validators can administer the deployment. */
  @FunctionalInterface
  interface Council {
    /** Plans to make the council the administrator. */
    Plan handOver() throws IOException;
  }

  /** Returns the chain's council, if it has one, without a request. */
  default Optional<Council> council() {
    return Optional.empty();
  }

  /**
   * Returns the calls that give the administrator's or the guardian's role to an account. The
   * caller must have examined that account. Fails if the role cannot change hands now.
   *
   * @param contracts must be all of them on a chain without separate pause switches
   */
  List<Change> assign(Role role, AccountAddress account, Set<Part> contracts) throws IOException;

  /**
   * Reads whether the ERC-7786 gateway contracts of this chain and another know each other, and
   * plans the missing calls. Returns empty if the two chains cannot have linked gateways.
   */
  default Optional<GatewayLinks> linkGateways(Planner other) throws IOException {
    return Optional.empty();
  }

  /**
   * Plans to pause a contract's traffic with a chain, unless it is paused already. If {@code
   * pauses} is false, plans to end the pause, and also any separate suspension of payouts by the
   * administrator.
   *
   * @throws NotGuardianException if this account is not the guardian, the account that may pause
   * @throws IOException if the chain would refuse the pause
   */
  Plan setPaused(Part part, BigInteger remote, boolean pauses) throws IOException;

  /**
   * Plans to extend the pause of the payouts from a chain, during the recovery from a forgery. The
   * plan is empty unless it is time for that extension, and this account itself is the
   * administrator.
   */
  Plan prolongPause(RsmId remote) throws IOException;

  /**
   * Plans to pause a token route's transfers to and from one remote chain, unless they are paused
   * already.
   */
  default Plan pauseRoute(BridgeAddress route, RsmId remote) throws IOException {
    throw new IOException(deployment().label() + " has no token routes");
  }

  /**
   * Plans one transaction by which this account, as a token route's verifier, confirms that the
   * remote chain has really sent some waiting payouts' transfers. It covers those of the given
   * payouts that still await the confirmation. The caller must have checked that the remote chain
   * has sent the entries that caused them.
   */
  default Plan confirmPayouts(BridgeAddress route, RsmId remote, List<Payout> payouts)
      throws IOException {
    throw new IOException(deployment().label() + " has no token routes");
  }

  /**
   * Plans to begin the chain's first epoch with the validators that the administrator has reviewed,
   * unless it has begun. The plan fails if the registered validators have changed since.
   */
  Plan beginFirstEpoch(Candidates reviewed) throws IOException;

  /**
   * Fails if an interrupted run of the command has begun the first epoch with other validators than
   * it had shown to the administrator. Does nothing on a family whose StakeRegistry makes that
   * impossible.
   */
  default void verifyFirstEpoch() throws IOException {}
}
