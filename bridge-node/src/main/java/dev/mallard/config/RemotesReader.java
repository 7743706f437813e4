package dev.mallard.config;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.spi.ConnectorProvider;
import dev.mallard.chain.spi.Notation;
import dev.mallard.config.input.PastedText;
import dev.mallard.config.input.Urls;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the {@code [[remote]]} tables, one for each remote chain that the node serves. */
final class RemotesReader {

  /** The value of {@code remote.inbox} for a chain without contracts. */
  private static final String NO_CONTRACTS = "none";

  private final TomlFields node;
  private final List<TomlFields> tables;
  private final Map<String, ConnectorProvider> families;
  private final List<Mistake> errors;
  private final Set<Object> ids = new HashSet<>();

  /** Creates a reader. {@code node} holds the fields outside the {@code [[remote]]} tables. */
  RemotesReader(
      TomlFields node,
      List<TomlFields> tables,
      Map<String, ConnectorProvider> families,
      List<Mistake> errors) {
    this.node = node;
    this.tables = List.copyOf(tables);
    this.families = families;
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
    Optional<String> named = family(table);
    if (named.isEmpty()) {
      return Optional.empty();
    }
    String family = named.get();
    Optional<BridgeAddress> inbox =
        hasNoContracts(table)
            ? id.map(chain -> SigningDomain.ofLedger(chain).inbox())
            : contract(table, ConfigKey.REMOTE_INBOX, family);
    Optional<BridgeAddress> bridge =
        table.has(ConfigKey.REMOTE_BRIDGE)
            ? contract(table, ConfigKey.REMOTE_BRIDGE, family)
            : Optional.empty();
    List<Endpoint> contacts = table.endpoints(ConfigKey.REMOTE_CONTACTS);
    Optional<NodeConfig.RemoteRegistry> registry = registry(table, family);
    if (!table.has(ConfigKey.REMOTE_CONTACTS) && !table.has(ConfigKey.REMOTE_REGISTRY)) {
      table.note(
          ConfigKey.REMOTE_CONTACTS,
          "write the address of any of that chain's bridge nodes, or where they can be looked up:"
              + " remote.registry and remote.rpc-urls");
    }
    return id.isPresent() && inbox.isPresent()
        ? Optional.of(
            new NodeConfig.Remote(id.get(), inbox.get(), bridge, contacts, registry, family))
        : Optional.empty();
  }

  static boolean hasNoContracts(TomlFields table) {
    return table.value(ConfigKey.REMOTE_INBOX).equals(Optional.of(NO_CONTRACTS));
  }

  private Optional<String> family(TomlFields table) {
    if (!table.has(ConfigKey.REMOTE_FAMILY)) {
      return Optional.of(NodeConfig.Remote.DEFAULT_FAMILY);
    }
    if (hasNoContracts(table)) {
      table.note(
          ConfigKey.REMOTE_FAMILY,
          "remove it, or correct remote.inbox: a chain without contracts needs no family");
      return Optional.empty();
    }
    return table.text(
        ConfigKey.REMOTE_FAMILY,
        "correct it; " + Plugins.installed(ChainReader.FAMILIES, families.keySet()),
        name -> Optional.of(name).filter(families::containsKey));
  }

  /**
   * Reads a contract's address in the notation of its kind of chain, such as an application id on
   * Algorand.
   */
  private Optional<BridgeAddress> contract(TomlFields table, String key, String family) {
    Notation notation =
        Optional.ofNullable(families.get(family))
            .map(ConnectorProvider::notation)
            .orElse(Notation.HEX);
    Optional<String> form = notation.contractForm();
    if (form.isEmpty()) {
      return table.address(key);
    }
    Optional<BridgeAddress> address =
        table.value(key).flatMap(text -> notation.parseContract(PastedText.trim(text.toString())));
    if (address.isEmpty()) {
      table.note(key, "write " + form.get() + ", as that chain's file gives it");
    }
    return address;
  }

  private Optional<NodeConfig.RemoteRegistry> registry(TomlFields table, String family) {
    if (!table.has(ConfigKey.REMOTE_REGISTRY) && !table.has(ConfigKey.REMOTE_RPC_URLS)) {
      return Optional.empty();
    }
    Optional<BridgeAddress> address = contract(table, ConfigKey.REMOTE_REGISTRY, family);
    Optional<List<URI>> rpcUrls = table.urls(ConfigKey.REMOTE_RPC_URLS, Urls.HTTP);
    return address.isPresent() && rpcUrls.isPresent()
        ? Optional.of(new NodeConfig.RemoteRegistry(address.get(), rpcUrls.get(), family))
        : Optional.empty();
  }
}
