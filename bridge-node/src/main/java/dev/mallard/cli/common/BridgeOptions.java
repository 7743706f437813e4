package dev.mallard.cli.common;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TextFile;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that select the bridge that a command works on: its chain files, given with {@code
 * --chain} or found in a folder.
 */
public final class BridgeOptions extends CommandSupport implements ChainName.Directory {
  private static final Path WORKING_DIRECTORY = Path.of("");
  private static final Path LOCAL_NETWORK = Path.of(".mallard/testnet");

  /**
   * The file that marks a folder as a local test network. Only in such a folder may a command pay
   * from the keystore {@code user.json} without {@code --key}, because a keystore elsewhere may
   * control real funds.
   */
  private static final String LOCAL_STATE = "network.json";

  /** The keystore of the user account that a local test network provides. */
  private static final String USER_KEYSTORE = "user.json";

  /** Matches the keys that distinguish a chain file from other TOML files. */
  private static final Pattern CHAIN = Pattern.compile("(?m)^[ \\t]*(bridge|outbox-app)[ \\t]*=");

  private static final Pattern TABLE = Pattern.compile("(?m)^[ \\t]*\\[");

  @Option(
      names = "--chain",
      paramLabel = "FILE",
      converter = ChainSource.class,
      description =
          "A chain file written by `mallard deploy`. Repeat for each chain." + ChainSource.HELP)
  private List<Path> files = List.of();

  @Option(
      names = "--dir",
      paramLabel = "FOLDER",
      description =
          "A folder with chain files (default: the current folder, or else the local network in"
              + " .mallard/testnet).")
  private @Nullable Path folder;

  /** Returns whether {@code --chain} or {@code --dir} was given. */
  public boolean isChosen() {
    return !files.isEmpty() || folder != null;
  }

  /**
   * Returns the EVM chains in the order of their files, and fails if there are fewer than two. It
   * warns of each skipped chain that is not an EVM chain.
   */
  public List<ChainFile> chains() throws IOException {
    List<ChainFile> chains = twoOrMore();
    warnOfSkipped();
    return chains;
  }

  /**
   * Returns the EVM chains, of which there must be at least two, for a command whose options can
   * name a source and a destination. It fails if either option names a chain that is not an EVM
   * chain.
   */
  public List<ChainFile> chains(@Nullable Long from, @Nullable Long to) throws IOException {
    requireEvm(from);
    requireEvm(to);
    return from != null && to != null ? twoOrMore() : chains();
  }

  /**
   * Returns the non-EVM chains among the chain files, which a command that supports only EVM chains
   * leaves out.
   */
  public List<ChainDescriptor> skipped() throws IOException {
    return findDescriptors().stream()
        .filter(chain -> !chain.family().equals(ChainDescriptor.DEFAULT_FAMILY))
        .toList();
  }

  /** Fails if the id is that of a known chain that is not an EVM chain. */
  public void requireEvm(@Nullable Long id) throws IOException {
    refuseSkipped(chain -> id != null && chain.id().value() == id);
  }

  private void refuseSkipped(Predicate<ChainDescriptor> isNeeded) throws IOException {
    Optional<ChainDescriptor> needed = skipped().stream().filter(isNeeded).findFirst();
    if (needed.isPresent()) {
      throw new IOException(unsupported(needed.get()));
    }
  }

  private void warnOfSkipped() throws IOException {
    skipped().forEach(chain -> warn(unsupported(chain) + ": it skips that chain"));
  }

  private static String unsupported(ChainDescriptor chain) {
    return chain.label()
        + " is of the family \""
        + chain.family()
        + "\", but this command supports only EVM chains";
  }

  private List<ChainFile> twoOrMore() throws IOException {
    List<ChainFile> chains = findChains();
    if (chains.size() < 2) {
      refuseSkipped(_ -> true);
    }
    return requireTwo(chains);
  }

  /** Returns the chains of all families, and fails if there are fewer than two. */
  public List<ChainDescriptor> descriptors() throws IOException {
    return requireTwo(findDescriptors());
  }

  private <T> List<T> requireTwo(List<T> chains) throws IOException {
    if (chains.size() < 2) {
      refuseLocalNetwork("two chains");
      throw new IOException(
          files.isEmpty()
              ? folder().toAbsolutePath()
                  + " describes "
                  + chains.size()
                  + " chains, and a bridge joins two: give --chain for each, or start a local"
                  + " network with `mallard testnet up`"
              : "a bridge joins two chains: give --chain for each");
    }
    return chains;
  }

  /**
   * Called when too few chain files were found. If the folder is a local test network and {@code
   * --chain} was not given, throws an error saying that the network lacks contracts: such a network
   * writes a chain file for every chain that has them.
   */
  private void refuseLocalNetwork(String needed) throws IOException {
    if (files.isEmpty() && Files.exists(folder().resolve(LOCAL_STATE))) {
      throw new IOException(
          ("this command needs contracts on " + needed + ", which the network in " + folder())
              + " lacks; start one with `mallard testnet up --chains evm`");
    }
  }

  /**
   * Reads the chain files given with {@code --chain}, or else those in the folder; the result may
   * be empty. A second file for the same deployment is skipped, because {@code mallard init} copies
   * chain files. Only its RPC URL is used, if that has an API token and the first file has just a
   * public URL. A second file with different contracts on the same chain is an error.
   */
  @Override
  public List<ChainDescriptor> findDescriptors() throws IOException {
    List<ChainDescriptor> chains = new ArrayList<>();
    for (Path file : paths()) {
      ChainDescriptor chain = Families.read(file);
      Optional<ChainDescriptor> earlier = ChainDescriptor.find(chains, chain.id());
      if (earlier.isEmpty()) {
        chains.add(chain);
      } else if (!earlier.get().outbox().equals(chain.outbox())) {
        throw new IOException(
            (file + " describes a second deployment on chain " + chain.id())
                + ": name one file for each chain with --chain");
      } else if (lacksTokenOf(earlier.get(), chain)) {
        chains.set(chains.indexOf(earlier.get()), earlier.get().withPrivateRpc(chain.rpc()));
      }
    }
    return chains;
  }

  /** Returns the files given with {@code --chain}, or else the chain files in the folder. */
  public List<Path> paths() throws IOException {
    return files.isEmpty() ? filesIn(folder()) : files;
  }

  /** Returns the paths of all files that describe a chain, for a command that rewrites them. */
  public List<Path> pathsOf(RsmId chain) throws IOException {
    List<Path> paths = new ArrayList<>();
    for (Path file : paths()) {
      if (!Files.isRegularFile(file)) {
        throw new IOException(
            "this command rewrites chain files, and " + file + " is not a regular file");
      }
      if (Families.read(file).id().equals(chain)) {
        paths.add(file);
      }
    }
    return paths;
  }

  private static boolean lacksTokenOf(ChainDescriptor first, ChainDescriptor copy) {
    return first.rpc().equals(first.publicRpc()) && TokenUrl.token(copy.rpc()).isPresent();
  }

  /**
   * Returns the EVM chains whose files are given with {@code --chain}, or else are in the folder.
   * The result may be empty.
   */
  public List<ChainFile> findChains() throws IOException {
    return ChainFile.among(findDescriptors());
  }

  /**
   * Returns the EVM chain that {@code --at} names, or all EVM chains if {@code id} is null. Fails
   * rather than return an empty list.
   */
  public List<ChainFile> at(@Nullable Long id) throws IOException {
    requireEvm(id);
    List<ChainFile> chains = findChains();
    if (chains.isEmpty()) {
      refuseSkipped(_ -> id == null);
    }
    List<RsmId> named = descriptorsAt(id).stream().map(ChainDescriptor::id).toList();
    if (id == null) {
      warnOfSkipped();
    }
    return chains.stream().filter(chain -> named.contains(chain.id())).toList();
  }

  /**
   * Returns the chain that {@code --at} names, or all chains if {@code id} is null. Fails rather
   * than return an empty list.
   */
  public List<ChainDescriptor> descriptorsAt(@Nullable Long id) throws IOException {
    List<ChainDescriptor> chains = findDescriptors();
    if (chains.isEmpty()) {
      refuseLocalNetwork("a chain");
      throw new IOException("no chain file was found: name one with --chain");
    }
    List<ChainDescriptor> named =
        chains.stream().filter(chain -> id == null || chain.id().value() == id).toList();
    if (named.isEmpty()) {
      throw new IOException(
          "--at "
              + id
              + " is not one of the known chains: "
              + findDescriptors().stream()
                  .map(chain -> chain.id().toString())
                  .collect(Collectors.joining(", ")));
    }
    return named;
  }

  /** Returns the source and destination chains of a message, in that order. */
  public List<ChainDescriptor> ends(MessageId id) throws IOException {
    var _ = descriptors();
    return List.of(descriptor(id.stream().source()), descriptor(id.stream().destination()));
  }

  /** Returns the file of an EVM chain that a message ID refers to, and fails if there is none. */
  public ChainFile named(RsmId id) throws IOException {
    return at(descriptor(id).id().value()).getFirst();
  }

  /**
   * Returns the file of a chain of any kind that a message ID refers to, and fails if there is
   * none.
   */
  public ChainDescriptor descriptor(RsmId id) throws IOException {
    return ChainDescriptor.find(findDescriptors(), id)
        .orElseThrow(() ->
            new IOException("check the ID, or give the file of chain " + id + " with --chain"));
  }

  /**
   * Returns the folder with the bridge's files. This is {@code --dir} if given. Otherwise it is the
   * working directory if {@code --chain} was given, or if that directory has a node configuration
   * or chain files. In all other cases it is the local test network's folder, which is thus never
   * combined with unrelated {@code --chain} files.
   */
  public Path folder() throws IOException {
    Path chosen = folder;
    if (chosen != null) {
      return chosen;
    }
    boolean usesWorkingDirectory =
        !files.isEmpty()
            || Files.exists(WORKING_DIRECTORY.resolve(NodeOptions.CONFIG))
            || !filesIn(WORKING_DIRECTORY).isEmpty();
    return usesWorkingDirectory ? WORKING_DIRECTORY : LOCAL_NETWORK;
  }

  /** Returns the chain files in a folder, sorted by name. */
  public static List<Path> filesIn(Path folder) throws IOException {
    List<Path> found = new ArrayList<>();
    if (Files.isDirectory(folder.toAbsolutePath())) {
      try (DirectoryStream<Path> candidates = Files.newDirectoryStream(folder, "*.toml")) {
        for (Path file : candidates) {
          if (isChainFile(file)) {
            found.add(file);
          }
        }
      }
    }
    found.sort(null);
    return found;
  }

  /**
   * Returns whether a file is a chain file. It is one if it has a top-level key that {@link #CHAIN}
   * matches; a node's configuration has those keys only inside a table.
   */
  private static boolean isChainFile(Path file) throws IOException {
    try {
      return CHAIN.matcher(TABLE.split(TextFile.read(file), 2)[0]).find();
    } catch (TextFile.UnusableException unrelatedFile) {
      return false;
    }
  }

  /**
   * Returns the keystore of a local test network's user, or empty if there is none, the folder is
   * not such a network, or {@code --chain} was given.
   */
  public Optional<Path> testUserKeystore() throws IOException {
    Path key = folder().resolve(USER_KEYSTORE);
    boolean isLocal = files.isEmpty() && Files.exists(folder().resolve(LOCAL_STATE));
    return isLocal && Files.exists(key) ? Optional.of(key) : Optional.empty();
  }
}
