package dev.mallard.operations.family.chain;

import dev.mallard.chain.AtomicFile;
import dev.mallard.config.input.Urls;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The content of a chain file of any family: where the bridge's contracts are on one chain.
 * Contracts have the 20-byte addresses under which other chains know them.
 */
public interface ChainDescriptor {
  /** The key that names a chain file's family. */
  String FAMILY_KEY = "family";

  /**
   * The family of a chain file that has no {@link #FAMILY_KEY}. This family's files omit that key,
   * because earlier releases reject it.
   */
  String DEFAULT_FAMILY = "evm";

  /** Returns the name of the chain's family. */
  String family();

  /** Returns the chain's id. */
  RsmId id();

  /** Returns the RPC URL that this machine uses. It may hold secrets. */
  URI rpc();

  /** Returns the Outbox's address. */
  BridgeAddress outbox();

  /** Returns the Inbox's address. */
  BridgeAddress inbox();

  /** Returns the StakeRegistry's address. */
  BridgeAddress registry();

  /** Returns the tokens that a connection registers, in addition to the native token. */
  List<BridgeAddress> tokens();

  /** Returns the details with which the chain is presented to users. */
  ChainListing listing();

  /** Returns the unit of the native token for display, with its symbol if that is known. */
  Currency currency();

  /** Returns the TokenBridge that the file names. */
  default Optional<BridgeAddress> tokenBridge() {
    return Optional.empty();
  }

  /** Returns the ERC-7786 gateway that the file names. */
  default Optional<BridgeAddress> gateway() {
    return Optional.empty();
  }

  /** Returns the token routes and gas pools that the file lists. */
  default ListedApplications applications() {
    return ListedApplications.NONE;
  }

  /** Returns whether the file names an address as a contract of the bridge, or as a token. */
  default boolean hasContract(BridgeAddress address) {
    return Stream.of(
            List.of(outbox(), inbox(), registry()),
            tokenBridge().stream().toList(),
            gateway().stream().toList(),
            tokens(),
            applications().routes(),
            applications().gasPools())
        .anyMatch(contracts -> contracts.contains(address));
  }

  /**
   * Returns a copy that lists other token routes and gas pools, if the family has such contracts.
   */
  default ChainDescriptor with(ListedApplications listed) {
    return this;
  }

  /** Returns a copy with another RPC URL. */
  ChainDescriptor withRpc(URI otherRpc);

  /** Returns a copy that uses a private RPC URL and keeps the current public URL. */
  ChainDescriptor withPrivateRpc(URI privateRpc);

  /** Returns the file's text. It contains only the public RPC URL. */
  String toToml();

  NodeKeys nodeKeys();

  /**
   * The lines of node.toml that name this deployment.
   *
   * @param chain those of {@code [chain]}, for a validator of this chain, which names its own RPC
   *     endpoints below them
   * @param remote those of {@code [[remote]]}, for a validator of another chain
   */
  record NodeKeys(String chain, String remote) {}

  /**
   * Returns the RPC URL to publish: the public URL, if one is set, or else {@link #rpc} without its
   * secrets.
   */
  default URI publicRpc() {
    return listing().publicRpc().orElseGet(() -> Urls.withoutSecrets(rpc()));
  }

  /** Returns the RPC URL that the web UI calls itself; empty if wallets make its requests. */
  default Optional<URI> browserRpc() {
    return Optional.empty();
  }

  /** Returns the chain's name as the file gives it, or else "Chain" followed by its id. */
  default String name() {
    return listing().name().orElse("Chain " + id());
  }

  /** Returns a label such as "Ethereum (chain 1)", or "chain 1" if the file has no name. */
  default String label() {
    return listing().label(id());
  }

  /** Returns the {@link #label} for the start of a sentence. */
  default String title() {
    return listing().name().isPresent() ? label() : name();
  }

  /**
   * Replaces a chain file atomically. If {@link #rpc} differs from the public URL, it is written to
   * the {@link PrivateRpcFile} beside the chain file; otherwise that private file is deleted.
   */
  default void write(Path file) throws IOException {
    PrivateRpcFile.beside(file).update(rpc(), publicRpc());
    AtomicFile.write(file, toToml());
  }

  /** Returns the first of the files that describes the given chain. */
  static <T extends ChainDescriptor> Optional<T> find(List<T> files, RsmId chain) {
    return files.stream().filter(file -> file.id().equals(chain)).findFirst();
  }
}
