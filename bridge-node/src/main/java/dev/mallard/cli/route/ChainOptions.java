package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.Amounts;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.issuer.KnownChains;
import dev.mallard.operations.evm.issuer.PerChain;
import dev.mallard.operations.family.chain.Fingerprint;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/**
 * The chain files of a command for token routes or gas pools. It reads the files, and changes their
 * lists of routes and pools.
 */
final class ChainOptions extends CommandSupport {
  @Mixin private BridgeOptions bridge = new BridgeOptions();

  private @Nullable KnownChains known;
  private final Set<Path> changed = new LinkedHashSet<>();

  /** Returns the EVM chains, as their files were when this was first called. */
  KnownChains chains() throws IOException {
    if (known == null) {
      List<ChainFile> files = bridge.findChains();
      known = new KnownChains(openChains(), files.isEmpty() ? bridge.at(null) : files);
    }
    return known;
  }

  /** Opens the account, which on a local test network defaults to that network's user. */
  AccountKey account(TransactionOptions options) throws IOException {
    return options.open(bridge.testUserKeystore());
  }

  /** Returns the chain with this id, and fails unless it is an EVM chain with a file. */
  RsmId known(long id) throws IOException {
    bridge.requireEvm(id);
    require(id > 0, id + " is not the ID of a chain");
    return chains().file(new RsmId(id)).id();
  }

  /**
   * Returns the id of the chain that {@code text} gives by name or id, such as the CHAIN in an
   * option's value {@code CHAIN=VALUE}. An unknown name is a usage error.
   */
  RsmId named(String option, String text) throws IOException {
    try {
      return known(ChainName.resolve(text, bridge.findDescriptors()));
    } catch (IllegalArgumentException unknown) {
      throw usageError(option + " " + unknown.getMessage());
    }
  }

  /** Parses the values of an option of the form {@code [CHAIN=]VALUE}. */
  <T> PerChain<T> perChain(String option, List<String> values, Function<String, T> parser)
      throws IOException {
    Optional<T> general = Optional.empty();
    Map<RsmId, T> specific = new HashMap<>();
    for (String text : values) {
      int split = text.lastIndexOf('=');
      T value = parser.apply(text.substring(split + 1));
      if (split < 0) {
        require(general.isEmpty(), "only one " + option + " may omit CHAIN=");
        general = Optional.of(value);
      } else {
        RsmId chain = named(option, text.substring(0, split));
        require(
            specific.put(chain, value) == null,
            "more than one " + option + " names " + chainLabel(chain));
      }
    }
    return new PerChain<>(general, specific);
  }

  PerChain<BridgeAddress> accounts(String option, List<String> values) throws IOException {
    return perChain(option, values, text -> address(option, text));
  }

  /** Parses an amount that is not negative. */
  BigDecimal amount(String option, String text) {
    try {
      BigDecimal amount = Amounts.parse(text);
      require(amount.signum() >= 0, option + " '" + text + "': it is negative");
      return amount;
    } catch (IllegalArgumentException invalid) {
      throw usageError(option + " '" + text + "': " + invalid.getMessage());
    }
  }

  /** Fails before any transaction if the chains' files could not be rewritten afterwards. */
  void requireWritable(Collection<RsmId> chains) throws IOException {
    for (RsmId chain : chains) {
      for (Path path : bridge.pathsOf(chain)) {
        new ListingFile(path).requireWritable();
      }
    }
  }

  /**
   * Changes the lists of token routes and gas pools in each file of a chain, and returns whether
   * any file has changed.
   */
  boolean update(RsmId chain, UnaryOperator<ListedApplications> change) throws IOException {
    boolean hasChanged = false;
    for (Path path : bridge.pathsOf(chain)) {
      hasChanged |= update(path, change);
    }
    return hasChanged;
  }

  boolean update(Path path, UnaryOperator<ListedApplications> change) throws IOException {
    ListedApplications before = ChainFile.read(path).applications();
    ListedApplications after = change.apply(before);
    if (after.equals(before)) {
      return false;
    }
    new ListingFile(path).write(after);
    changed.add(path);
    return true;
  }

  /** Prints which chain files have changed, and when nodes and watchers apply the change. */
  void reportChanges() throws IOException {
    if (changed.isEmpty()) {
      return;
    }
    // Skip files that were given with --chain, because ChainArguments reports their new
    // fingerprints.
    if (!isGiven("--chain")) {
      for (Path path : changed) {
        println(path + " has changed. Its fingerprint is now " + Fingerprint.of(path) + ".");
      }
    }
    println(
        "Nodes and watchers serve what their own chain files list, a running node after `mallard reload`.");
    changed.clear();
  }
}
