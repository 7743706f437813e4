package dev.mallard.cli.common;

import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.http.HeadersFile;
import dev.mallard.chain.http.ProxySetting;
import dev.mallard.chain.http.ServerTrust;
import dev.mallard.config.HttpSettings;
import dev.mallard.config.TomlText;
import dev.mallard.config.input.UserPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * The options for a command's HTTP requests: private certificate authorities, a proxy and custom
 * headers. Each has an environment variable as its default.
 */
public final class HttpOptions {
  private static final Setting CA_FILE =
      new Setting(
          "--rpc-ca-file",
          "FILE",
          "MALLARD_RPC_CA_FILE",
          "PEM file with private CAs of https RPCs and chain files");
  private static final Setting PROXY =
      new Setting("--proxy", "URL", "MALLARD_HTTP_PROXY", "HTTP proxy, or env to use HTTPS_PROXY");
  private static final Setting HEADERS_FILE =
      new Setting(
          "--headers-file", "FILE", "MALLARD_HTTP_HEADERS_FILE", "File with lines URL NAME: VALUE");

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
          "index",
          "reload",
          "remote remove",
          "help",
          "completion");

  /** The commands that need the options only for a download, and otherwise ignore them. */
  private static final Set<String> DOWNLOAD_ONLY =
      Set.of("mallard doctor", "mallard ledger init", "mallard remote add");

  private record Setting(String flag, String label, String variable, String description) {
    Optional<String> value(CommandLine command, Map<String, String> environment) {
      return given(command)
          .or(() -> Optional.ofNullable(environment.get(variable)).filter(one -> !one.isEmpty()));
    }

    Optional<String> given(CommandLine command) {
      return Optional.ofNullable(command.getParseResult())
          .map(parsed -> parsed.matchedOption(flag))
          .map(OptionSpec::<String>getValue);
    }

    /** Passes the value, if there is one, to the action. An unusable value is a usage error. */
    void apply(CommandLine command, Map<String, String> environment, Action action) {
      Optional<String> value = value(command, environment);
      try {
        if (value.isPresent()) {
          action.accept(value.get());
        }
      } catch (IOException | IllegalArgumentException unusable) {
        throw new ParameterException(
            command, (given(command).isPresent() ? flag : variable) + ": " + unusable.getMessage());
      }
    }
  }

  private interface Action {
    void accept(String value) throws IOException;
  }

  private HttpOptions() {}

  /**
   * Adds the options to a command, unless {@link #WITHOUT_RPC} lists it. For a command with
   * subcommands, does so for each subcommand instead.
   */
  public static void addTo(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    String nameBelowRoot = spec.qualifiedName().substring(spec.root().name().length()).strip();
    if (WITHOUT_RPC.contains(nameBelowRoot) || hasOptions(command)) {
      return;
    }
    command.getSubcommands().values().forEach(HttpOptions::addTo);
    if (command.getSubcommands().isEmpty()) {
      for (Setting setting : List.of(CA_FILE, PROXY, HEADERS_FILE)) {
        spec.addOption(
            OptionSpec.builder(setting.flag())
                .paramLabel(setting.label())
                .type(String.class)
                .description(setting.description() + " (default: " + setting.variable() + ").")
                .build());
      }
    }
  }

  private static boolean hasOptions(CommandLine command) {
    return command.getCommandSpec().findOption(CA_FILE.flag()) != null;
  }

  /** Applies the options, or their variables, to the process, if the command has the options. */
  public static void apply(CommandLine command, Map<String, String> environment) {
    boolean isUnused =
        DOWNLOAD_ONLY.contains(command.getCommandSpec().qualifiedName())
            && !ChainArguments.hasUrl(command);
    if (hasOptions(command) && !isUnused) {
      CA_FILE.apply(command, environment, file -> ServerTrust.addRpcCas(CaFile.read(path(file))));
      applyHttpTable(command, environment, environment);
    }
  }

  /**
   * Applies {@code --proxy} and {@code --headers-file} again after a configuration file was
   * applied, because the flags take precedence over the file.
   */
  static void applyFlags(CommandLine command) {
    applyHttpTable(command, Map.of(), System.getenv());
  }

  /**
   * Replaces the process's certificate authorities, proxy and headers by those of a configuration
   * and of the command's options. If a file that an option names is unusable, it changes nothing.
   */
  static void replace(CommandLine command, Optional<CaFile> rpcCa, HttpSettings http)
      throws IOException {
    Map<String, String> environment = System.getenv();
    List<CaFile> authorities = new ArrayList<>(rpcCa.stream().toList());
    Optional<Path> caFile = caFile(command, environment);
    if (caFile.isPresent()) {
      authorities.add(CaFile.read(caFile.get()));
    }
    Optional<String> headersFile = HEADERS_FILE.given(command);
    HeadersFile headers =
        headersFile.isPresent()
            ? HeadersFile.read(path(headersFile.get()))
            : http.headers().orElse(HeadersFile.NONE);
    ServerTrust.replaceRpcCas(authorities);
    headers.apply();
    if (PROXY.given(command).isEmpty()) {
      http.proxy().orElseGet(() -> ProxySetting.unset(environment)).apply();
    }
  }

  private static void applyHttpTable(
      CommandLine command, Map<String, String> defaults, Map<String, String> environment) {
    PROXY.apply(command, defaults, text -> ProxySetting.parse(text, environment).apply());
    HEADERS_FILE.apply(command, defaults, file -> HeadersFile.read(path(file)).apply());
  }

  /**
   * Returns the given command-line flag, if any, that overrides the HTTP setting with this
   * environment variable.
   */
  public static Optional<String> flagOverriding(CommandLine command, String variable) {
    return Stream.of(PROXY, HEADERS_FILE)
        .filter(
            setting -> setting.variable().equals(variable) && setting.given(command).isPresent())
        .map(Setting::flag)
        .findFirst();
  }

  /** Returns the absolute path of the chosen CA file. */
  public static Optional<Path> caFile(CommandLine command, Map<String, String> environment) {
    return CA_FILE.value(command, environment).map(HttpOptions::path);
  }

  /**
   * Returns the chosen proxy and headers file as a node's {@code [http]} table, if there are any.
   */
  public static String httpTable(CommandLine command, Map<String, String> environment) {
    Optional<String> file =
        HEADERS_FILE.value(command, environment).map(one -> path(one).toString());
    String keys =
        PROXY.value(command, environment).map(url -> line("proxy", url)).orElse("")
            + file.map(one -> line("headers-file", one)).orElse("");
    return keys.isEmpty() ? "" : "\n[http]\n" + keys;
  }

  private static String line(String key, String value) {
    return key + " = " + TomlText.quoted(value) + "\n";
  }

  private static Path path(String text) {
    return UserPaths.resolve(Path.of(""), text).toAbsolutePath();
  }
}
