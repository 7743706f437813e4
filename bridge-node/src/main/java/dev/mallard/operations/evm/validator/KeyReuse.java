package dev.mallard.operations.evm.validator;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;

import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.web3j.abi.EventEncoder;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Keeps a bridge key from serving two deployments on one chain. A version 1 attestation does not
 * name its Outbox, so a true attestation for one deployment is slashing evidence against the key in
 * the other.
 *
 * <p>Only the registries' logs reveal earlier use: a key signs attestations without ever sending a
 * transaction, and a registry forgets a key whose bond was withdrawn.
 */
public final class KeyReuse {
  private static final Duration SEARCH_TIMEOUT = Duration.ofMinutes(2);

  /**
   * The maximum number of contracts that are examined. The search needs a bound, because any
   * contract can emit logs that look like a registry's.
   */
  private static final int CONTRACTS_MAX = 64;

  /**
   * The topics of the two events that register a key. Both have the key as their second indexed
   * argument.
   */
  private static final List<String> REGISTRATION_TOPICS =
      List.of(
          EventEncoder.encode(StakeRegistry.REGISTERED_EVENT),
          EventEncoder.encode(StakeRegistry.KEYREPLACED_EVENT));

  private final ChainClient chain;
  private final ContractViews views;
  private final BridgeAddress registry;
  private final Consumer<String> lines;

  /** The kind of attestation digest that a deployment's validators sign. */
  private enum Digests {
    /** At least one connection uses version 1 attestations, which do not name the Outbox. */
    UNNAMED,
    /**
     * No remote chain is connected yet, so it is not known which attestation format the validators
     * will sign.
     */
    UNDECIDED,
    /** All connections use attestations that name the Outbox. */
    NAMED
  }

  /**
   * Creates a check for one registry.
   *
   * @param registry the StakeRegistry that the key is about to join
   * @param lines receives progress messages and warnings
   */
  public KeyReuse(ChainClient chain, BridgeAddress registry, Consumer<String> lines) {
    this.chain = chain;
    this.views = ContractViews.latest(chain);
    this.registry = registry;
    this.lines = lines;
  }

  /**
   * Checks that the key can be registered safely.
   *
   * @throws IOException if the key was registered in another deployment on this chain, and an
   *     honest version 1 attestation for one deployment could get it slashed in the other. Also
   *     thrown if this deployment uses version 1 attestations and the search for earlier
   *     registrations is incomplete
   */
  public void requireSafe(BridgeAddress key) throws IOException {
    Digests ownDigests = digests(DeployedChain.outboxOf(registry, chain));
    if (ownDigests == Digests.NAMED) {
      return;
    }
    Set<BridgeAddress> otherRegistries = new LinkedHashSet<>();
    Optional<String> gap = search(key, otherRegistries);
    for (BridgeAddress writer : otherRegistries) {
      boolean isRisky = false;
      try {
        Optional<BridgeAddress> outbox = outboxOf(writer);
        isRisky =
            outbox.isPresent()
                && (ownDigests == Digests.UNNAMED || digests(outbox.get()) == Digests.UNNAMED);
      } catch (IOException unknown) {
        gap = Optional.of("contract " + writer.toHex() + ": " + unknown.getMessage());
      }
      if (isRisky) {
        throw new IOException(
            key.toHex()
                + " has been registered in another StakeRegistry of this chain, "
                + writer.toHex()
                + ", and a valid version 1 attestation for one deployment is slashing evidence in"
                + " the other: make a new key with `mallard init --dir FOLDER`");
      }
    }
    if (gap.isPresent()) {
      String warning =
          "could not find out whether "
              + key.toHex()
              + " was used in another deployment on this chain ("
              + gap.get()
              + ")";
      if (ownDigests == Digests.UNNAMED) {
        throw new IOException(warning + ": if it was not, add --unused-key");
      }
      lines.accept("Warning: " + warning + "; if it was, make a new key");
    }
  }

  /**
   * Searches the chain's logs for registrations of the key, and adds to {@code otherRegistries}
   * each contract that logged one, except the registry that the key is about to join. Returns why
   * the search may be incomplete, or empty if it is complete.
   */
  private Optional<String> search(BridgeAddress key, Set<BridgeAddress> otherRegistries) {
    String word = "0x" + "0".repeat(24) + key.toHex().substring(2);
    TimedWait wait = new TimedWait(SEARCH_TIMEOUT, lines, InstantSource.system());
    try {
      return chain
          .logsAnywhere(REGISTRATION_TOPICS, word)
          .newest(1, chain.latestBlock(), log -> addAndCheckLimit(log, otherRegistries), wait)
          .map(last -> CONTRACTS_MAX + " or more contracts have logged a registration of this key");
    } catch (IOException failed) {
      return Optional.of(String.valueOf(failed.getMessage()));
    }
  }

  private boolean addAndCheckLimit(Log log, Set<BridgeAddress> otherRegistries) {
    BridgeAddress writer = BridgeAddress.fromHex(log.getAddress());
    if (!writer.equals(registry)) {
      otherRegistries.add(writer);
    }
    return otherRegistries.size() >= CONTRACTS_MAX;
  }

  /**
   * Returns the Outbox that belongs to a contract, or empty if the contract is not a real
   * StakeRegistry. It counts as real if it names an Outbox that in turn names it as its registry.
   */
  private Optional<BridgeAddress> outboxOf(BridgeAddress contract) throws IOException {
    Optional<BridgeAddress> outbox =
        views.readIfImplemented(new StakeRegistryReader(contract).outbox());
    if (outbox.isEmpty()) {
      return outbox;
    }
    return views
        .readIfImplemented(new OutboxReader(outbox.get()).registry())
        .filter(contract::equals)
        .flatMap(named -> outbox);
  }

  private Digests digests(BridgeAddress address) throws IOException {
    if (!chain.versionOf(address).has(OPENING)) {
      return Digests.UNNAMED;
    }
    OutboxReader outbox = new OutboxReader(address);
    List<BigInteger> remotes = views.connectedChains(outbox);
    for (BigInteger remote : remotes) {
      if (views.read(outbox.outboxAt(remote)).equals(BridgeAddress.ZERO)) {
        return Digests.UNNAMED;
      }
    }
    return remotes.isEmpty() ? Digests.UNDECIDED : Digests.NAMED;
  }
}
