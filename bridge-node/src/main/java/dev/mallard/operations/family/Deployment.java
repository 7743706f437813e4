package dev.mallard.operations.family;

import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.connect.Administrator;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.pause.Pause;
import dev.mallard.operations.family.model.price.FeedAnswer;
import dev.mallard.operations.family.model.price.PriceCouncil;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The bridge's contracts on one opened chain. Its ports, such as {@link OutboxPort}, read the
 * contracts at the newest block on each call, unless they say otherwise, and are safe for
 * concurrent reads.
 */
public interface Deployment extends AutoCloseable {
  ChainDescriptor file();

  default RsmId id() {
    return file().id();
  }

  /** Returns the chain's name for reports. */
  default String label() {
    return file().label();
  }

  default Family family() {
    return Families.of(file());
  }

  OutboxPort outbox();

  InboxPort inbox();

  RegistryPort registry();

  TokenBridgePort tokenBridge();

  RolePort roles() throws IOException;

  /**
   * Returns the token routes that the chain file lists, without a request. A token route is an
   * issuer's own contract for moving its token between chains. Only listed contracts may be
   * presented as routes, because any contract can copy a route's messages and events.
   */
  default List<RoutePort> routes() {
    return List.of();
  }

  /**
   * Returns the object that quotes and prepares transfers over one of the {@link #routes}. Sends no
   * request.
   */
  default TokenCarrier carrier(RoutePort route) {
    throw new IllegalArgumentException(label() + " has no token routes");
  }

  /**
   * Returns the gas pools that the chain file lists, without a request. A gas pool is a contract
   * that sells another chain's native token.
   */
  default List<GasPoolPort> gasPools() {
    return List.of();
  }

  History history();

  /**
   * Returns a snapshot that is fixed at the newest block, with the state of the streams to and from
   * a remote chain at that block.
   */
  Snapshot pin(RsmId remote, Snapshot.Scope scope) throws IOException;

  /**
   * Scans the logs that a snapshot of the tokens needs, and returns a snapshot from which to {@link
   * Snapshot#advance}. Returns empty, without a request, if snapshots need no logs.
   */
  default Optional<Snapshot> scan(RsmId remote) throws IOException {
    return Optional.of(pin(remote, Snapshot.Scope.TOKENS));
  }

  /**
   * Returns a snapshot that is fixed at the newest finalized block. It covers only the streams to
   * and from a remote chain, and not the tokens.
   */
  Snapshot pinFinalized(RsmId remote) throws IOException;

  /**
   * Returns the object that plans a key's transactions on this chain. All plans of one key share
   * one wallet. If the key has no account on this chain, it holds no role such as administrator,
   * and its plans fail with the reason.
   */
  Planner as(AccountKey key) throws IOException;

  /** Returns the timestamp of the newest block. */
  Instant time() throws IOException;

  /** Returns how long the chain has been without a new block; zero if it may just be idle. */
  Duration stalledFor() throws IOException;

  /** Returns whether an address is a contract. It is false on a chain that does not show that. */
  default boolean isContract(BridgeAddress address) throws IOException {
    return false;
  }

  /**
   * Fails if the RPC, when the deployment was opened, served another chain than the chain file
   * names. Sends no request.
   */
  void requireChain() throws IOException;

  /** Returns the deployment's errors, or else one {@code OK} finding and any warnings. */
  List<Finding> check() throws IOException;

  /** Returns who can replace an expired remote validator set. */
  Administrator administrator() throws IOException;

  /** Fails if the chain cannot run a bridge now, and reports lesser problems. */
  void requireUsable(Consumer<String> warnings) throws IOException;

  /**
   * Prepares the deployment for use after a long wait: verifies the RPC endpoint again, and forgets
   * what it has learned of the endpoint's limits, and all cached nonces. Planners that were
   * obtained earlier must no longer be used.
   */
  void refresh() throws IOException;

  @Override
  void close();

  /**
   * Polls the pending administrative changes, pauses and similar warnings of the connections with
   * the given chains, for display. While nothing is pending, a change that emits no event may show
   * some minutes late.
   */
  Governance governance(List<RsmId> remotes) throws IOException;

  /**
   * Returns the pause switches that stop the given contracts' traffic with a remote chain, each
   * named by its contract. If all contracts share one switch, it is named after the TokenBridge.
   */
  default List<Part> switches(List<Part> contracts, BigInteger remote) throws IOException {
    return contracts;
  }

  /**
   * Reads whether a contract's traffic with one of the {@link OutboxPort#destinations} is paused.
   */
  Pause pause(Part part, BigInteger remote) throws IOException;

  /**
   * Reads how far the stream from a chain has been repaired after a forgery. Returns empty, without
   * a request, unless {@code mallard recover} supports that stream.
   *
   * @param proofs the watchers' proofs of a forgery on the stream that are still in force
   */
  default Optional<RecoveryFacts> recovery(
      Chains chains, ChainDescriptor source, List<StandingProof> proofs) throws IOException {
    return Optional.empty();
  }

  /**
   * Reads the council's proposals for the price of messages to a chain, and whether a bridge key
   * approves them. Returns empty unless a council administers the Outbox.
   */
  default Optional<PriceCouncil> priceCouncil(RsmId destination, BridgeAddress key)
      throws IOException {
    return Optional.empty();
  }

  /** Reads a Chainlink-style price feed on this chain. */
  default FeedAnswer feed(BridgeAddress feed) throws IOException {
    throw new IOException(label() + " has no price feeds: set remote.coin-value instead");
  }
}
