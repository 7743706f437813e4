package dev.mallard.app.cli;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TextFile;
import dev.mallard.evm.client.ChainFile;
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

/** Which bridge a command is about: its chains' files, given one by one or found in a folder. */
final class BridgeOptions extends CommandSupport {
  private static final Path HERE = Path.of("");
  private static final Path LOCAL_NETWORK = Path.of(".mallard/testnet");

  /** Only a local network has it: elsewhere a key may own something, and is never taken unasked. */
  private static final String LOCAL_STATE = "network.json";

  /** The account that a local network gives its users. */
  private static final String USER = "user.json";

  /** Tells a chain's file from others that end with .toml. */
  private static final Pattern CHAIN = Pattern.compile("(?m)^[ \\t]*bridge[ \\t]*=");

  private static final Pattern TABLE = Pattern.compile("(?m)^[ \\t]*\\[");

  /**
   * Release 1b2c32ae let these take the first of two deployments on a chain; scripts may rely on
   * it.
   */
  private static final Pattern TAKES_FIRST =
      Pattern.compile(
          "mallard (status|message|transfer|validator status|council (show|propose|approve))");

  private final Set<Path> ignored = new HashSet<>();

  @Option(
      names = "--chain",
      paramLabel = "FILE",
      description = "A chain as `mallard deploy` described it; once for each.")
  private List<Path> files = List.of();

  @Option(
      names = "--dir",
      paramLabel = "FOLDER",
      description =
          "A folder with these files (default: this one, or else the local network in .mallard/testnet).")
  private @Nullable Path folder;

  /** Whether it was said which bridge. */
  boolean isChosen() {
    return !files.isEmpty() || folder != null;
  }

  /** All chains, in the order of their files; two at least. */
  List<ChainFile> chains() throws IOException {
    List<ChainFile> chains = found();
    if (chains.size() < 2) {
      refuseLocalNetwork("two chains");
      throw new IOException(
          files.isEmpty()
              ? folder().toAbsolutePath()
                  + " describes "
                  + chains.size()
                  + " chains, and a bridge joins two: give --chain for each, or start a local network"
                  + " with `mallard testnet up`"
              : "a bridge joins two chains: give --chain for each");
    }
    return chains;
  }

  /** A local network describes all its chains that have contracts. */
  private void refuseLocalNetwork(String needed) throws IOException {
    if (files.isEmpty() && Files.exists(folder().resolve(LOCAL_STATE))) {
      throw new IOException(
          ("this command needs contracts on " + needed + ", which the network in " + folder())
              + " lacks; start one with `mallard testnet up --chains evm`");
    }
  }

  /** Whatever chains are described there, each once: {@code init} copies their files. */
  List<ChainFile> found() throws IOException {
    List<ChainFile> chains = new ArrayList<>();
    for (Path file : files.isEmpty() ? filesIn(folder()) : files) {
      ChainFile chain = ChainFile.read(file);
      Optional<ChainFile> earlier = ChainFile.find(chains, chain.id());
      if (earlier.isEmpty()) {
        chains.add(chain);
      } else if (!earlier.get().outbox().equals(chain.outbox())) {
        ignoreOrRefuse(file, chain);
      }
    }
    return chains;
  }

  private void ignoreOrRefuse(Path file, ChainFile second) throws IOException {
    String problem = file + " describes a second deployment on chain " + second.id();
    String remedy = ": name one file for each chain with --chain";

    if (!TAKES_FIRST.matcher(command().getCommandSpec().qualifiedName()).matches()) {
      throw new IOException(problem + remedy);
    }
    if (ignored.add(file)) {
      warn(problem + ", and is ignored" + remedy);
    }
  }

  /** The chain that {@code --at} names, or without it all; at least one. */
  List<ChainFile> at(@Nullable Long id) throws IOException {
    List<ChainFile> chains = found();
    if (chains.isEmpty()) {
      refuseLocalNetwork("a chain");
      throw new IOException("no chain is described here: name its file with --chain");
    }
    List<ChainFile> named =
        chains.stream().filter(chain -> id == null || chain.id().value() == id).toList();
    if (named.isEmpty()) {
      throw new IOException(
          "--at "
              + id
              + " is none of the chains here: "
              + chains.stream()
                  .map(chain -> chain.id().toString())
                  .collect(Collectors.joining(", ")));
    }
    return named;
  }

  /** The source and the destination of a message. */
  List<ChainFile> of(MessageId id) throws IOException {
    List<ChainFile> chains = chains();
    return List.of(named(chains, id.stream().source()), named(chains, id.stream().destination()));
  }

  /** The file of a chain that a message's ID names. */
  static ChainFile named(List<ChainFile> chains, RsmId id) throws IOException {
    return ChainFile.find(chains, id)
        .orElseThrow(() ->
            new IOException("check the ID, or give the file of chain " + id + " with --chain"));
  }

  /**
   * Where to look for what belongs to the bridge: chains that were named have nothing to do with
   * the local network.
   */
  Path folder() throws IOException {
    Path chosen = folder;
    if (chosen != null) {
      return chosen;
    }
    boolean isHere =
        !files.isEmpty()
            || Files.exists(HERE.resolve(NodeOptions.CONFIG))
            || !filesIn(HERE).isEmpty();
    return isHere ? HERE : LOCAL_NETWORK;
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

  /** A node's configuration has the same key, in a table. */
  private static boolean isChainFile(Path file) throws IOException {
    try {
      return CHAIN.matcher(TABLE.split(TextFile.read(file), 2)[0]).find();
    } catch (TextFile.UnusableException ofAnotherProgram) {
      return false;
    }
  }

  /** The key of a local network's user; empty where the chains were given one by one. */
  Optional<Path> user() throws IOException {
    Path key = folder().resolve(USER);
    boolean isLocal = files.isEmpty() && Files.exists(folder().resolve(LOCAL_STATE));
    return isLocal && Files.exists(key) ? Optional.of(key) : Optional.empty();
  }
}
