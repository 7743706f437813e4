package dev.mallard.operations.family;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.spi.Notation;
import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Loads the chain files that a node's configuration lists, and checks that they describe the node's
 * own bridge.
 */
public final class ConfiguredChains {
  private static final String KEY = "api.chain-files";

  /**
   * The most token routes that a chain file may list. One log query names all routes of a chain,
   * and RPCs limit the number of addresses in a query ([G-4]).
   */
  private static final int ROUTES_MAX = 100;

  private final NodeConfig config;
  private final List<Mistake> errors = new ArrayList<>();
  private final List<ChainDescriptor> chains = new ArrayList<>();

  private ConfiguredChains(NodeConfig config) {
    this.config = config;
    config.api().chainFiles().forEach(this::read);
    boolean isOwnMissing = chains.stream().noneMatch(chain -> isOwn(chain));
    if (errors.isEmpty() && !chains.isEmpty() && (isOwnMissing || chains.size() == 1)) {
      errors.add(
          new Mistake(
              KEY,
              chains.stream().map(chain -> "chain " + chain.id()).collect(Collectors.joining(", ")),
              "list the file of chain "
                  + config.chain().id()
                  + " and the files of the remote chains"));
    }
  }

  /**
   * Reads all configured chain files.
   *
   * @throws IOException if any file is invalid; the message lists all errors
   */
  public static List<ChainDescriptor> read(NodeConfig config) throws IOException {
    ConfiguredChains files = new ConfiguredChains(config);
    if (!files.errors.isEmpty()) {
      throw new IOException(
          files.errors.stream().map(Mistake::toString).collect(Collectors.joining("; ")));
    }
    return List.copyOf(files.chains);
  }

  /** Returns the configured chain files that have no error. */
  public static List<ChainDescriptor> valid(NodeConfig config) {
    return List.copyOf(new ConfiguredChains(config).chains);
  }

  /**
   * Returns the native token of a node's own chain, with the symbol from its file if that is among
   * the files.
   */
  public static Currency currency(NodeConfig.Chain chain, List<ChainDescriptor> files) {
    return ChainDescriptor.find(files, chain.id())
        .map(ChainDescriptor::currency)
        .or(() -> Families.of(chain).map(family -> family.traits().currency()))
        .orElse(Currency.EVM);
  }

  /** Returns all errors in the configured chain files. */
  public static List<Mistake> errors(NodeConfig config) {
    return List.copyOf(new ConfiguredChains(config).errors);
  }

  private void read(Path file) {
    try {
      ChainDescriptor chain = Families.read(file);
      Optional<String> remedy = remedy(chain).or(() -> routesRemedy(chain));
      if (remedy.isPresent()) {
        addError(file, remedy.get());
      } else {
        chains.add(chain);
      }
    } catch (IOException bad) {
      addError(file, "fix it: " + bad.getMessage());
    }
  }

  private static Optional<String> routesRemedy(ChainDescriptor chain) {
    List<BridgeAddress> routes = chain.applications().routes();
    if (routes.size() > ROUTES_MAX) {
      return Optional.of("list at most " + ROUTES_MAX + " routes, not " + routes.size());
    }
    Map<Long, BridgeAddress> byTag = new HashMap<>();
    for (BridgeAddress route : routes) {
      BridgeAddress other = byTag.put(TransferDelay.tagOf(route), route);
      if (other != null) {
        return Optional.of(
            "list only one of the routes "
                + other.toHex()
                + " and "
                + route.toHex()
                + ": their payouts would get the same ids");
      }
    }
    return Optional.empty();
  }

  private void addError(Path file, String remedy) {
    errors.add(new Mistake(KEY, file.toString(), remedy));
  }

  private boolean isOwn(ChainDescriptor chain) {
    return chain.id().equals(config.chain().id());
  }

  /**
   * Returns advice for the operator if a chain file is a duplicate or contradicts the node's
   * configuration; otherwise empty. The node passes these files on to users, so a wrong contract
   * address would make them send messages that no node relays.
   */
  private Optional<String> remedy(ChainDescriptor chain) {
    if (chains.stream().anyMatch(other -> other.id().equals(chain.id()))) {
      return Optional.of("remove it: chain " + chain.id() + " is already listed");
    }
    if (!configuredFamily(chain).map(chain.family()::equals).orElse(true)) {
      String key = isOwn(chain) ? "chain.family" : "remote.family";
      return Optional.of(
          "correct the mismatch: its family is "
              + chain.family()
              + ", but "
              + key
              + " in this configuration is not");
    }
    if (isOwn(chain)) {
      return Families.of(config.chain())
          .flatMap(family -> family.describe(config.chain(), List.of()).stream().findFirst())
          .map(ChainDescriptor::outbox)
          .flatMap(own -> remedy(chain, "outbox", chain.outbox(), "chain.outbox", own))
          .or(() -> remedy(chain, "inbox", chain.inbox(), "chain.inbox", config.chain().inbox()));
    }
    return config.remotes().stream()
        .filter(remote -> remote.id().equals(chain.id()))
        .findFirst()
        .map(remote -> remedy(chain, "inbox", chain.inbox(), "remote.inbox", remote.inbox()))
        .orElse(Optional.of("remove it: this node does not serve chain " + chain.id()));
  }

  private Optional<String> configuredFamily(ChainDescriptor chain) {
    return isOwn(chain)
        ? Families.of(config.chain()).map(family -> family.traits().name())
        : config.remotes().stream()
            .filter(remote -> remote.id().equals(chain.id()))
            .map(NodeConfig.Remote::family)
            .findFirst();
  }

  private static Optional<String> remedy(
      ChainDescriptor chain,
      String name,
      BridgeAddress inFile,
      String key,
      BridgeAddress configured) {
    Notation notation = Families.of(chain).traits().notation();
    return inFile.equals(configured)
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "correct the mismatch: its %s is %s, but %s in this configuration is %s",
                name,
                notation.address(inFile),
                key,
                notation.address(configured)));
  }
}
