package dev.mallard.app.cli;

import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.http.ServerTrust;
import dev.mallard.config.input.UserPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * The {@code --rpc-ca-file} option, which names a file with private certificate authorities that
 * RPC connections trust.
 */
public final class RpcCaOption {
  private static final String NAME = "--rpc-ca-file";
  private static final String VARIABLE = "MALLARD_RPC_CA_FILE";

  /** The commands that neither call a chain's RPC endpoint nor download a chain file. */
  private static final Set<String> WITHOUT_RPC =
      Set.of(
          "key new",
          "key import",
          "fingerprint",
          "ledger status",
          "ledger describe",
          "ledger members",
          "ledger publish",
          "ledger send",
          "ledger unshare",
          "mirror",
          "reconcile",
          "help",
          "completion");

  /** The commands that need the CAs only for a download, and otherwise do not read the CA file. */
  private static final Set<String> DOWNLOAD_ONLY = Set.of("mallard doctor", "mallard ledger init");

  private RpcCaOption() {}

  /**
   * Adds {@code --rpc-ca-file} to a command, unless {@link #WITHOUT_RPC} lists it. For a command
   * with subcommands, does so for each subcommand instead.
   */
  public static void addTo(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    String nameBelowRoot = spec.qualifiedName().substring(spec.root().name().length()).strip();
    if (WITHOUT_RPC.contains(nameBelowRoot) || spec.findOption(NAME) != null) {
      return;
    }
    command.getSubcommands().values().forEach(RpcCaOption::addTo);
    if (command.getSubcommands().isEmpty()) {
      spec.addOption(
          OptionSpec.builder(NAME)
              .paramLabel("FILE")
              .type(String.class)
              .description(
                  "PEM file with private CAs of https RPCs and chain files (default: "
                      + VARIABLE
                      + ").")
              .build());
    }
  }

  /**
   * Makes RPC connections trust the certificate authorities in the file named by {@code
   * --rpc-ca-file}, or else by {@code MALLARD_RPC_CA_FILE}. Does nothing for a command that lacks
   * the option. An unusable file is a usage error.
   */
  public static void apply(CommandLine command, Map<String, String> environment) {
    Optional<String> named = named(command, environment);
    if (named.isEmpty() || command.getCommandSpec().findOption(NAME) == null) {
      return;
    }
    if (DOWNLOAD_ONLY.contains(command.getCommandSpec().qualifiedName())
        && !ChainArguments.hasUrl(command)) {
      return;
    }
    try {
      ServerTrust.addRpcCas(CaFile.read(path(named.get())));
    } catch (IOException | IllegalArgumentException unusable) {
      throw new ParameterException(
          command, (flag(command).isPresent() ? NAME : VARIABLE) + ": " + unusable.getMessage());
    }
  }

  /**
   * Returns the absolute path of the CA file named by {@code --rpc-ca-file}, or else by {@code
   * MALLARD_RPC_CA_FILE}; empty if neither is set.
   */
  public static Optional<Path> file(CommandLine command, Map<String, String> environment) {
    return named(command, environment).map(RpcCaOption::path);
  }

  private static Optional<String> named(CommandLine command, Map<String, String> environment) {
    return flag(command)
        .or(() -> Optional.ofNullable(environment.get(VARIABLE)).filter(one -> !one.isEmpty()));
  }

  private static Optional<String> flag(CommandLine command) {
    return Optional.ofNullable(command.getParseResult().matchedOption(NAME))
        .map(OptionSpec::<String>getValue);
  }

  private static Path path(String text) {
    return UserPaths.resolve(Path.of(""), text).toAbsolutePath();
  }
}
