package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Mistake;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.ValidatorList;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.health.ChainMonitor;
import dev.mallard.replica.StoreRewinder;
import dev.mallard.replica.source.SourceStream;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import dev.mallard.store.BridgeStore;
import dev.mallard.store.journal.FinalizedState;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads what a node cannot learn from its own files: the validator sets of the local and connected
 * chains, and the validators' addresses. Also rewinds streams and performs the node's periodic
 * duties, such as heartbeats. All methods block. An {@code IOException} says what is missing and
 * how to fix it, and a retry may succeed.
 */
final class ValidatorSetLoader {
  private static final Logger LOG = LoggerFactory.getLogger(ValidatorSetLoader.class);

  private final NodeConfig config;
  private final ChainConnector chain;
  private final BridgeAddress key;
  private final ValidatorList registry;
  private final BridgeStore store;
  private final List<StreamId> outgoing;
  private final StartupState state;
  private final StoreRewinder rewinds;
  private final ValidatorDuties duties;
  private final MisbehaviourReporter reports;

  /**
   * The remote chains whose nodes, since this process started, have acknowledged fewer bundles than
   * before, for example after a rewind.
   */
  private final Set<RsmId> withdrawn = new HashSet<>();

  ValidatorSetLoader(NodeConfig config, ChainConnector chain, BridgeAddress key, BridgeStore store)
      throws IOException {
    this.config = config;
    this.chain = chain;
    this.key = key;
    Optional<ValidatorList> shared = chain.validators();
    // Read validator sets through the existing connector if possible. A separate source might be a
    // second light client, which would be queried so rarely that its trusting period would expire.
    this.registry =
        chain instanceof ValidatorList own
            ? own
            : shared.isPresent() ? shared.get() : Connectors.localValidators(config);
    this.state = new StartupState(chain, registry, store);
    this.rewinds = new StoreRewinder(chain, store);
    this.duties = chain.duties();
    this.store = store;
    this.outgoing =
        config.remotes().stream()
            .map(remote -> new StreamId(config.chain().id(), remote.id()))
            .toList();
    this.reports = new MisbehaviourReporter(chain, outgoing, store, InstantSource.system());
  }

  /**
   * Returns the local chain's validator registry. Fails unless this node is a current validator, or
   * has a bond as a future or former validator. A node that is not a current validator must also
   * have {@code net.endpoint} set.
   */
  Registry local() throws IOException {
    ChainMonitor.expectStored(chain, store, outgoing);
    Registry local = state.local();
    if (local.table().indexOf(key).isEmpty() && !registry.isBonded(key)) {
      throw new IOException(
          "bridge key "
              + key.toHex()
              + " is not a validator of chain "
              + config.chain().id()
              + "; register it, or set identity.keystore to the registered key");
    }
    if (local.table().indexOf(key).isEmpty() && config.net().endpoint().isEmpty()) {
      throw new IOException(
          "set net.endpoint to this node's public address: it is not an active validator, so peers"
              + " cannot read its address from the registry");
    }
    return local;
  }

  /** Starts serving a remote chain. Fails unless the local Inbox knows that chain. */
  void connect(RunningNode node, NodeConfig.Remote remote) throws IOException {
    requireCorrectContracts(remote.id());
    Optional<StoreRewinder.Replacement> replacement = rewinds.pending(remote.id());
    if (replacement.isPresent()) {
      rewinds.apply(replacement.get());
    }
    // Read the Inbox before the Outbox. If the Inbox has registered the remote chain, the Outbox
    // has already recorded the first epoch of the stream to that chain.
    BelievedTable trusted = state.trusted(remote.id());
    FinalizedState.Origin origin = state.origin(remote.id());
    node.connect(remote, origin, trusted, registry, withdrawn.contains(remote.id()));
    LOG.info("chain {} is connected", remote.id());
  }

  /**
   * Returns whether any stream must restart from an earlier position, for example because an Inbox
   * was rewound ([EPOCH-9]). Returns false if the chain cannot be read.
   */
  boolean isRewindDue(RunningNode node) {
    try {
      for (ChainLink link : node.links()) {
        if (link.replica().source().withdrawnTo().isPresent()
            || rewinds.pending(link.remoteChain()).isPresent()) {
          return true;
        }
      }
    } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
      LOG.debug("could not check for validator set replacements, will retry: {}", e.getMessage());
    }
    return false;
  }

  /**
   * Rewinds the outgoing streams of a stopped node. {@link #connect} rewinds the incoming streams.
   */
  void rewind(RunningNode stopped) {
    for (ChainLink link : stopped.links()) {
      SourceStream source = link.replica().source();
      try {
        if (source.withdrawnTo().isPresent()) {
          withdrawn.add(link.remoteChain());
          rewinds.resendAfter(source.stream(), source.withdrawnTo().getAsLong());
        }
      } catch (IOException e) {
        LOG.error(
            "could not rewind stream {}, will retry. Check the disk: {}",
            source.stream(),
            e.getMessage());
      }
    }
  }

  /**
   * Fails if the configured contracts are wrong. Call it before reading their state, because a
   * wrong contract's responses would be misreported as an RPC fault.
   */
  private void requireCorrectContracts(RsmId remote) throws IOException {
    List<Mistake> errors = chain.mistakes(new StreamId(config.chain().id(), remote));
    if (!errors.isEmpty()) {
      throw new IOException(
          errors.stream().map(error -> "chain." + error).collect(Collectors.joining("; ")));
    }
  }

  /**
   * Performs this node's periodic duties towards the local stake registry, such as heartbeats and
   * misbehaviour reports. Failed steps are retried in a later call.
   */
  void performDuties(StakeTable validators) {
    OptionalInt position = validators.indexOf(key);
    int turn = Math.floorMod(position.orElse(0) - validators.epoch().number(), validators.size());
    int turnsAhead = position.isPresent() ? turn : validators.size();
    try {
      duties.perform(turnsAhead);
    } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
      LOG.debug("could not call the StakeRegistry, will retry: {}", e.getMessage());
    }
    reports.proceed(turnsAhead);
  }

  /**
   * Passes the registry's current validator set to the outgoing streams, if any of them has paused
   * reading while its bundles wait for certificates. The current validators can then certify a
   * bundle whose own epoch has too few validators left ([EPOCH-8]).
   */
  void refreshValidatorsIfUncertified(RunningNode node) {
    if (node.links().stream().anyMatch(link -> link.replica().source().isUncertified())) {
      try {
        StakeTable current = registry.read().table();
        node.links().forEach(link -> link.replica().source().onRegistry(current));
      } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
        LOG.debug("could not read the current validator set, will retry: {}", e.getMessage());
      }
    }
  }

  /**
   * Reads the addresses of local validators from the registry, if no local peer is connected or the
   * address of some local peer is unknown.
   */
  void findPeers(RunningNode node) {
    if (node.network().needsDiscovery(config.chain().id())) {
      try {
        node.network().addRegistryEndpoints(registry.read());
      } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
        LOG.debug("peer discovery failed, will retry: {}", e.getMessage());
      }
    }
  }

  /**
   * Reads the addresses of a remote chain's validators from its registry, if one is configured and
   * discovery is still needed.
   */
  void findPeers(RunningNode node, NodeConfig.Remote remote) {
    if (remote.registry().isPresent() && node.network().needsDiscovery(remote.id())) {
      try {
        node.network()
            .addRegistryEndpoints(
                ContractServices.installed().remoteRegistry(remote.id(), remote.registry().get()));
      } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
        LOG.debug("chain {}: peer discovery failed, will retry: {}", remote.id(), e.getMessage());
      }
    }
  }
}
