package dev.mallard.setup;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.config.TomlFields;
import dev.mallard.config.TomlText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.toml.TomlArray;
import org.apache.tuweni.toml.TomlParseResult;

/**
 * Mallard's contracts on one chain, as a file that its administrator hands to validators, dapps and
 * the other chain's administrator. Nothing in it is secret, and nothing of it is believed: who
 * reads it asks the chain.
 *
 * @param rpc a node of the chain
 * @param deploymentBlock in which the Outbox was deployed
 * @param tokens of this chain that may leave it, beside its coin
 * @param profile overrides what a probe detects
 */
public record ChainFile(
    RsmId id,
    URI rpc,
    BridgeAddress outbox,
    BridgeAddress inbox,
    BridgeAddress registry,
    BridgeAddress bridge,
    long deploymentBlock,
    List<BridgeAddress> tokens,
    ChainProfile profile) {
  private static final Set<String> KEYS =
      Stream.concat(
              Stream.of(
                  ChainFileVersion.KEY,
                  "id",
                  "rpc",
                  "outbox",
                  "inbox",
                  "registry",
                  "bridge",
                  "deployment-block",
                  "tokens"),
              Stream.of(ProfileKey.values()).map(ProfileKey::toString))
          .collect(Collectors.toUnmodifiableSet());
  private static final String ADDRESS = "write the address that `mallard deploy` has written there";

  public ChainFile {
    tokens = List.copyOf(tokens);
  }

  /** Without overrides. */
  public ChainFile(
      RsmId id,
      URI rpc,
      BridgeAddress outbox,
      BridgeAddress inbox,
      BridgeAddress registry,
      BridgeAddress bridge,
      long deploymentBlock,
      List<BridgeAddress> tokens) {
    this(id, rpc, outbox, inbox, registry, bridge, deploymentBlock, tokens, ChainProfile.NONE);
  }

  /** The same by way of another node. */
  public ChainFile at(URI otherRpc) {
    return new ChainFile(
        id, otherRpc, outbox, inbox, registry, bridge, deploymentBlock, tokens, profile);
  }

  /** The same with other overrides. */
  public ChainFile with(ChainProfile overrides) {
    return new ChainFile(
        id, rpc, outbox, inbox, registry, bridge, deploymentBlock, tokens, overrides);
  }

  /**
   * Reads a file.
   *
   * @throws IOException with all that is wrong with it
   */
  public static ChainFile read(Path file) throws IOException {
    String text;
    try {
      text = Files.readString(file, StandardCharsets.UTF_8);
    } catch (NoSuchFileException absent) {
      throw new IOException(
          file + " does not exist; the chain's administrator makes it with `mallard deploy`",
          absent);
    }
    List<Mistake> mistakes = new ArrayList<>();
    Optional<ChainFile> read =
        TomlText.parse(text, mistakes, UnaryOperator.identity())
            .flatMap(toml -> read(toml, mistakes));
    if (read.isEmpty() || !mistakes.isEmpty()) {
      throw new IOException(
          file + ": " + mistakes.stream().map(Mistake::toString).collect(Collectors.joining("; ")));
    }
    return read.get();
  }

  private static Optional<ChainFile> read(TomlParseResult toml, List<Mistake> mistakes) {
    TomlFields fields = new TomlFields(toml, "", mistakes);
    if (!ChainFileVersion.isReadable(fields)) {
      return Optional.empty();
    }
    Optional<Long> id = fields.positive("id", "write the chain id");
    Optional<URI> rpc =
        fields.text("rpc", "write an address like http://host:port", ChainFile::urlOf);
    Optional<BridgeAddress> outbox = fields.text("outbox", ADDRESS, ChainFile::addressOf);
    Optional<BridgeAddress> inbox = fields.text("inbox", ADDRESS, ChainFile::addressOf);
    Optional<BridgeAddress> registry = fields.text("registry", ADDRESS, ChainFile::addressOf);
    Optional<BridgeAddress> bridge = fields.text("bridge", ADDRESS, ChainFile::addressOf);
    Optional<Long> block = fields.positive("deployment-block", "write the Outbox's first block");
    Optional<List<BridgeAddress>> tokens = tokens(fields);
    ChainProfile profile =
        ChainProfile.read(
            key -> fields.raw(key.toString()),
            (key, remedy) -> fields.note(key.toString(), remedy));
    fields.noteUnknownKeys(KEYS);
    if (!mistakes.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new ChainFile(
            new RsmId(id.orElseThrow()),
            rpc.orElseThrow(),
            outbox.orElseThrow(),
            inbox.orElseThrow(),
            registry.orElseThrow(),
            bridge.orElseThrow(),
            block.orElseThrow(),
            tokens.orElseThrow(),
            profile));
  }

  private static Optional<List<BridgeAddress>> tokens(TomlFields fields) {
    List<BridgeAddress> tokens = new ArrayList<>();
    if (fields.raw("tokens").orElse(null) instanceof TomlArray array) {
      for (Object token : array.toList()) {
        try {
          tokens.add(BridgeAddress.fromHex(String.valueOf(token)));
        } catch (IllegalArgumentException noAddress) {
          fields.note("tokens", "write addresses of ERC-20 tokens: [\"0x…\"]");
          return Optional.empty();
        }
      }
    }
    return Optional.of(tokens);
  }

  private static Optional<BridgeAddress> addressOf(String text) {
    return Optional.of(BridgeAddress.fromHex(text));
  }

  private static Optional<URI> urlOf(String text) {
    URI url = URI.create(text);
    return Set.of("http", "https").contains(String.valueOf(url.getScheme()))
            && url.getHost() != null
        ? Optional.of(url)
        : Optional.empty();
  }

  /** The text that {@link #read} reads. */
  public String toToml() {
    return String.format(
            Locale.ROOT,
            """
            # Mallard's contracts on chain %d, written by `mallard deploy`. Nothing here is secret: hand it to the chain's
            # validators, to the other chain's administrator, and to dapps.
            id = %d

            # A node of the chain; write the one that you trust.
            rpc = "%s"

            outbox = "%s"
            inbox = "%s"
            registry = "%s"
            bridge = "%s"

            # In which the Outbox was deployed: there is nothing to read before it.
            deployment-block = %d

            # ERC-20 tokens that may leave the chain, beside its coin.
            tokens = [%s]
            """,
            id.value(),
            id.value(),
            rpc,
            outbox.toHex(),
            inbox.toHex(),
            registry.toHex(),
            bridge.toHex(),
            deploymentBlock,
            tokens.stream().map(t -> '"' + t.toHex() + '"').collect(Collectors.joining(", ")))
        + (profile.settings().isEmpty()
            ? ""
            : "# The chain's profile; `mallard probe` shows all settings.\n" + profile.toToml());
  }
}
