package dev.mallard.chain.algorand;

import dev.mallard.chain.TextFile;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.chain.internal.QuorumSetting;
import dev.mallard.chain.spi.ChainSettings;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.chain.spi.ConnectorProvider;
import dev.mallard.chain.spi.HealthCheck;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.chain.spi.Notation;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes32;

/** Provides the {@code algorand} chain family: Algorand networks with the bridge's applications. */
public final class AlgorandProvider implements ConnectorProvider {
  /** The family's name in configurations and chain files. */
  public static final String FAMILY = "algorand";

  static final String URLS = "algod-urls";
  static final String TOKEN_FILE = "algod-token-file";
  static final String GENESIS_HASH = "genesis-hash";
  static final String OUTBOX = "outbox-app";
  static final String INBOX = "inbox-app";
  static final String REGISTRY = "registry-app";
  static final String DEPLOYMENT = "deployment-block";

  /** Returns a configured chain's options, or empty if it belongs to another family. */
  public static Optional<AlgorandOptions> optionsOf(ConfiguredChain chain) {
    return chain instanceof Network network ? Optional.of(network.options()) : Optional.empty();
  }

  @Override
  public String family() {
    return FAMILY;
  }

  @Override
  public Notation notation() {
    return new AlgorandNotation();
  }

  @Override
  public Set<String> keys() {
    return Set.of(
        URLS, TOKEN_FILE, GENESIS_HASH, OUTBOX, INBOX, REGISTRY, DEPLOYMENT, QuorumSetting.KEY);
  }

  /**
   * Counts the token file's path as secret too, because an operator may write the API token itself
   * there by accident.
   */
  @Override
  public Set<String> secretKeys() {
    return Set.of(URLS, TOKEN_FILE);
  }

  @Override
  public Set<String> reloadableKeys() {
    return Set.of(URLS, TOKEN_FILE, QuorumSetting.KEY);
  }

  @Override
  public Optional<ConfiguredChain> configure(ChainSettings settings) {
    Optional<List<URI>> urls = settings.urls(URLS, Set.of("http", "https"));
    Optional<String> token = settings.has(TOKEN_FILE) ? token(settings) : Optional.of("");
    Optional<Bytes32> genesisHash =
        settings.text(
            GENESIS_HASH,
            "write the network's genesis hash in base64, as `goal node status` prints it",
            AlgorandProvider::parseGenesisHash);
    Optional<Long> outbox = settings.number(OUTBOX, 1, Long.MAX_VALUE);
    Optional<Long> inbox = settings.number(INBOX, 1, Long.MAX_VALUE);
    Optional<Long> registry = settings.number(REGISTRY, 1, Long.MAX_VALUE);
    Optional<Long> deployment = settings.number(DEPLOYMENT, 0, Long.MAX_VALUE);
    int quorum = QuorumSetting.read(settings, URLS, urls);
    if (Stream.of(urls, token, genesisHash, outbox, inbox, registry, deployment)
        .anyMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    return Optional.of(
        new Network(
            new AlgorandOptions(
                urls.orElseThrow(),
                token.orElseThrow(),
                genesisHash.orElseThrow(),
                outbox.orElseThrow(),
                inbox.orElseThrow(),
                registry.orElseThrow(),
                deployment.orElseThrow()),
            quorum));
  }

  private static Optional<String> token(ChainSettings settings) {
    Optional<Path> file = settings.file(TOKEN_FILE, "algod's API token");
    if (file.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> token;
    try {
      token = Optional.of(TextFile.read(file.get()).strip()).filter(TokenUrl::isValid);
    } catch (IOException unreadable) {
      token = Optional.empty();
    }
    if (token.isEmpty()) {
      settings.note(
          TOKEN_FILE,
          "the file must hold only the API token, as algod.token in algod's data folder does");
    }
    return token;
  }

  /** Parses a genesis hash, or returns empty if the text is not 32 bytes in base64. */
  public static Optional<Bytes32> parseGenesisHash(String base64) {
    try {
      return Optional.of(Base64.getDecoder().decode(base64))
          .filter(bytes -> bytes.length == Bytes32.SIZE)
          .map(Bytes32::wrap);
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  private record Network(AlgorandOptions options, int quorum) implements ConfiguredChain {
    @Override
    public AlgorandConnector open(NodeContext node) {
      return new AlgorandConnector(
          node.chain(),
          options,
          quorum,
          node.key(),
          node.signer(),
          node.poll(),
          InstantSource.system());
    }

    @Override
    public ValidatorList validators(NodeContext node) {
      return open(node).validators().orElseThrow();
    }

    @Override
    public BridgeAddress inbox(RsmId chain) {
      return ShortAddresses.ofApplication(options.inbox());
    }

    @Override
    public boolean hasCheckpoints() {
      return true;
    }

    @Override
    public List<HealthCheck> liveChecks() {
      return new DeploymentCheck(options).liveChecks(quorum);
    }

    @Override
    public List<HealthCheck> historyChecks() {
      return liveChecks().stream()
          .filter(check -> check.component().equals(DeploymentCheck.HISTORY))
          .toList();
    }
  }
}
