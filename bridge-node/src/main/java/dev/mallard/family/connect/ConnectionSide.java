package dev.mallard.family.connect;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.family.Deployment;
import dev.mallard.family.Planner;
import dev.mallard.family.chain.Currency;
import dev.mallard.family.chain.Plan;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A deployment with an account, which plans that chain's steps of a {@link Connection}. Prices are
 * in the wei of {@link GasCosts}.
 */
public interface ConnectionSide extends AutoCloseable {
  /** Returns the deployment's facts. Closing this side closes the view. */
  Deployment view();

  default RsmId id() {
    return view().id();
  }

  /** Returns the chain's id, with its name if the chain file has one. */
  default String label() {
    return view().file().label();
  }

  /** Returns the native token's unit, with its symbol if the chain file has one. */
  default Currency currency() {
    return view().family().currency();
  }

  /** Returns the account in the chain's notation. */
  String account();

  /** Returns whether the account may configure the deployment. */
  boolean isAdmin() throws IOException;

  /** Fails if the chain cannot run a bridge now, and reports lesser problems. */
  void preflight(Consumer<String> warnings) throws IOException;

  /** Describes what stands behind the validator set, without the excluded candidates. */
  List<String> describeStake(Set<BridgeAddress> excluded) throws IOException;

  /** Returns whether a bridge key has a bond. */
  boolean isRegistered(BridgeAddress key) throws IOException;

  /** Returns whether a bridge key is in the current validator set. */
  boolean isActive(BridgeAddress key) throws IOException;

  /** Returns whether a key takes part in the first epoch only if the administrator admits it. */
  boolean admitsKeys();

  /** Reads the candidates, if no epoch has begun. Fails if they are too few to begin one. */
  Candidates candidates(ConnectionTerms terms) throws IOException;

  /** Reads the candidates, and plans the first epoch. Its plan fails if they change meanwhile. */
  Activation planFirstEpoch(ConnectionTerms terms) throws IOException;

  /** Returns the highest price that the Outbox can store. */
  BigInteger weiPerGasMax();

  /** Rounds a price up to the precision with which the Outbox stores it. */
  default BigInteger storedPrice(BigInteger weiPerGas) {
    return weiPerGas;
  }

  /** Returns the overhead that each message to a chain will pay, given both chains' validators. */
  long messageGas(Deployment remote, List<Candidates> sets) throws IOException;

  /** Plans the opening of the stream to a chain, which need not have an epoch yet. */
  Plan planOpening(Deployment remote, BigInteger weiPerGas) throws IOException;

  /** Plans the registration of a chain's first validator set. */
  Plan planRegistration(Deployment remote, Stages.FirstSet set) throws IOException;

  /** Plans the price of messages, unless opening the stream sets it. */
  Plan planPrice(Deployment remote, BigInteger weiPerGas) throws IOException;

  /** Returns the planner of this side's account. */
  Planner tokens() throws IOException;

  /** Returns the gateways, beginning with this side's, or empty if this pair can have none. */
  default Optional<Gateways> gatewaysWith(ConnectionSide other, Dialog dialog) {
    return Optional.empty();
  }

  /** Returns whether the validators can become the administrator. */
  boolean hasCouncil();

  /** Plans the transfer of administration to the validators. The chain must have a council. */
  Plan planHandOver() throws IOException;

  /** Fails with the reason if a ledger with these validators cannot be connected. */
  void requireLedger(NamedTable ledger) throws IOException;

  /** Plans all steps that connect a ledger, whose validator set cannot be verified. */
  Plan planLedger(NamedTable ledger, BigInteger weiPerGas) throws IOException;

  @Override
  default void close() {
    view().close();
  }

  /** The candidates for a first epoch, and the plan that begins it with them. */
  record Activation(Candidates candidates, Plan plan) {}
}
