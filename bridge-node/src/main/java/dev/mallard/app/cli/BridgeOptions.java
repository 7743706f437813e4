package dev.mallard.app.cli;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TextFile;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.family.Families;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that select the bridge that a command works on: its chain files, given with {@code
 * --chain} or found in a folder.
 */
public final class BridgeOptions extends CommandSupport {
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

  /**
   * Matches the commands that, given two chain files with different contracts on the same chain,
   * use the first file and warn instead of failing. Scripts written for release 0.1.0 may rely on
   * this.
   */
  private static final Pattern COMMANDS_USING_FIRST_DEPLOYMENT =
      Pattern.compile(
          "mallard (status|message|transfer|validator status|council (show|propose|approve))");

  private final Set<Path> ignored = new HashSet<>();

  @Option(
      names = "--chain",
      paramLabel = "FILE",
      description = "A chain file written by `mallard deploy`. Repeat for each chain.")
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

  /** Returns all chains in the order of their files, and fails if there are fewer than two. */
  public List<ChainFile> chains() throws IOException {
    List<ChainFile> chains = findChains();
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
   * chain files. A second file with different contracts on the same chain is an error, or a warning
   * for {@link #COMMANDS_USING_FIRST_DEPLOYMENT}.
   */
  public List<ChainDescriptor> findDescriptors() throws IOException {
    List<ChainDescriptor> chains = new ArrayList<>();
    for (Path file : files.isEmpty() ? filesIn(folder()) : files) {
      ChainDescriptor chain = Families.read(file);
      Optional<ChainDescriptor> earlier = ChainDescriptor.find(chains, chain.id());
      if (earlier.isEmpty()) {
        chains.add(chain);
      } else if (!earlier.get().outbox().equals(chain.outbox())) {
        ignoreOrRefuse(file, chain);
      }
    }
    return chains;
  }

  /** Returns the EVM chains among {@link #findDescriptors}. */
  public List<ChainFile> findChains() throws IOException {
    return ChainFile.among(findDescriptors());
  }

  private void ignoreOrRefuse(Path file, ChainDescriptor second) throws IOException {
    String problem = file + " describes a second deployment on chain " + second.id();
    String remedy = ": name one file for each chain with --chain";

    if (!COMMANDS_USING_FIRST_DEPLOYMENT
        .matcher(command().getCommandSpec().qualifiedName())
        .matches()) {
      throw new IOException(problem + remedy);
    }
    if (ignored.add(file)) {
      warn(problem + ", and is ignored" + remedy);
    }
  }

  /**
   * Returns the chain that {@code --at} names, or all chains if {@code id} is null. Fails rather
   * than return an empty list.
   */
  public List<ChainFile> at(@Nullable Long id) throws IOException {
    List<ChainFile> chains = findChains();
    if (chains.isEmpty()) {
      refuseLocalNetwork("a chain");
      throw new IOException("no chain file was found: name one with --chain");
    }
    List<ChainFile> named =
        chains.stream().filter(chain -> id == null || chain.id().value() == id).toList();
    if (named.isEmpty()) {
      throw new IOException(
          "--at "
              + id
              + " is not one of the known chains: "
              + chains.stream()
                  .map(chain -> chain.id().toString())
                  .collect(Collectors.joining(", ")));
    }
    return named;
  }

  /** Returns the source and destination chains of a message, in that order. */
  public List<ChainFile> of(MessageId id) throws IOException {
    List<ChainFile> chains = chains();
    return List.of(named(chains, id.stream().source()), named(chains, id.stream().destination()));
  }

  /** Returns the file of a chain that a message ID refers to, and fails if there is none. */
  public static ChainFile named(List<ChainFile> chains, RsmId id) throws IOException {
    return ChainFile.find(chains, id)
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

  private static List<Path> filesIn(Path folder) throws IOException {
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
