package dev.mallard.config;

import dev.mallard.chain.Mistake;
import dev.mallard.config.input.Urls;
import dev.mallard.keys.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the {@code [[remote]]} tables, one for each remote chain that the node serves. */
final class RemotesReader {

  /** The value of {@code remote.inbox} for a chain without contracts. */
  private static final String NO_CONTRACTS = "none";

  private final TomlFields node;
  private final List<TomlFields> tables;
  private final List<Mistake> errors;
  private final Set<Object> ids = new HashSet<>();

  /** Creates a reader. {@code node} holds the fields outside the {@code [[remote]]} tables. */
  RemotesReader(TomlFields node, List<TomlFields> tables, List<Mistake> errors) {
    this.node = node;
    this.tables = List.copyOf(tables);
    this.errors = errors;
  }

  /**
   * Returns the remote chains whose id and Inbox could be read, and records all configuration
   * errors.
   */
  List<NodeConfig.Remote> read() {
    if (tables.isEmpty() || tables.size() > NodeConfig.REMOTES_MAX) {
      errors.add(
          new Mistake(
              ConfigKey.REMOTE,
              tables.size() + " tables",
              "write a table [[remote]] for each chain that is connected to this one, 1 to "
                  + NodeConfig.REMOTES_MAX));
    }
    node.value(ConfigKey.CHAIN_ID).ifPresent(ids::add);
    List<NodeConfig.Remote> remotes = new ArrayList<>();
    tables.forEach(table -> read(table).ifPresent(remotes::add));
    return remotes;
  }

  private Optional<NodeConfig.Remote> read(TomlFields table) {
    Optional<RsmId> id = table.number(ConfigKey.REMOTE_ID, 1, Long.MAX_VALUE).map(RsmId::new);
    Optional<Object> written = table.value(ConfigKey.REMOTE_ID);
    if (written.isPresent() && !ids.add(written.get())) {
      table.note(
          ConfigKey.REMOTE_ID,
          "duplicate chain ID: it must differ from chain.id and from the id of every other"
              + " [[remote]]");
    }
    Optional<BridgeAddress> inbox =
        hasNoContracts(table)
            ? id.map(chain -> SigningDomain.ofLedger(chain).inbox())
            : table.address(ConfigKey.REMOTE_INBOX);
    Optional<BridgeAddress> bridge = table.addressIfAny(ConfigKey.REMOTE_BRIDGE);
    List<Endpoint> contacts = table.endpoints(ConfigKey.REMOTE_CONTACTS);
    Optional<NodeConfig.RemoteRegistry> registry = registry(table);
    if (!table.has(ConfigKey.REMOTE_CONTACTS) && !table.has(ConfigKey.REMOTE_REGISTRY)) {
      table.note(
          ConfigKey.REMOTE_CONTACTS,
          "write the address of any of that chain's bridge nodes, or where they can be looked up:"
              + " remote.registry and remote.rpc-urls");
    }
    return id.isPresent() && inbox.isPresent()
        ? Optional.of(new NodeConfig.Remote(id.get(), inbox.get(), bridge, contacts, registry))
        : Optional.empty();
  }

  static boolean hasNoContracts(TomlFields table) {
    return table.value(ConfigKey.REMOTE_INBOX).equals(Optional.of(NO_CONTRACTS));
  }

  private static Optional<NodeConfig.RemoteRegistry> registry(TomlFields table) {
    if (!table.has(ConfigKey.REMOTE_REGISTRY) && !table.has(ConfigKey.REMOTE_RPC_URLS)) {
      return Optional.empty();
    }
    Optional<BridgeAddress> address = table.address(ConfigKey.REMOTE_REGISTRY);
    Optional<List<URI>> rpcUrls = table.urls(ConfigKey.REMOTE_RPC_URLS, Urls.HTTP);
    return address.isPresent() && rpcUrls.isPresent()
        ? Optional.of(new NodeConfig.RemoteRegistry(address.get(), rpcUrls.get()))
        : Optional.empty();
  }
}
