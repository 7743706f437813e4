package dev.mallard.config;

import dev.mallard.certify.SigningDomain;
import dev.mallard.chain.cometbft.LightClientOptions;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads which chain a node runs beside, and where its contracts or its ledger are. */
final class ChainReader {
  /** Where reading from a chain polls when the file does not say. */
  static final int POLL_MILLIS = 1_000;

  static final int HEAD_AGE_SECONDS_MAX = 60;

  private static final Set<String> HTTP = Set.of("http", "https");
  private static final Set<String> WEB_SOCKET = Set.of("ws", "wss");

  /** What a chain without contracts has none of. */
  private static final List<ConfigKey> OF_CONTRACTS =
      Stream.concat(
              Stream.of(
                  ConfigKey.CHAIN_RPC_URLS,
                  ConfigKey.CHAIN_WEB_SOCKET_URL,
                  ConfigKey.CHAIN_OUTBOX,
                  ConfigKey.CHAIN_INBOX,
                  ConfigKey.CHAIN_REGISTRY,
                  ConfigKey.CHAIN_BRIDGE,
                  ConfigKey.CHAIN_DEPLOYMENT_BLOCK,
                  ConfigKey.CHAIN_COMET_URLS,
                  ConfigKey.CHAIN_TRUSTED_BLOCK,
                  ConfigKey.CHAIN_TRUSTING_DAYS),
              Stream.of(ProfileKey.values()).map(ChainReader::keyOf))
          .toList();

  private final ConfigFields fields;

  ChainReader(ConfigFields fields) {
    this.fields = fields;
  }

  /** Empty after a mistake. */
  Optional<NodeConfig.Chain> read() {
    Optional<RsmId> id = fields.number(ConfigKey.CHAIN_ID, 1, Long.MAX_VALUE).map(RsmId::new);
    int pollMillis = fields.integer(ConfigKey.CHAIN_POLL_MILLIS, 50, 60_000, POLL_MILLIS);
    int headAgeSecondsMax =
        fields.integer(ConfigKey.CHAIN_HEAD_AGE_SECONDS_MAX, 2, 86_400, HEAD_AGE_SECONDS_MAX);
    if (headAgeSecondsMax * 1_000L <= pollMillis) {
      fields.note(
          ConfigKey.CHAIN_HEAD_AGE_SECONDS_MAX,
          "make it longer than chain.poll-millis, "
              + pollMillis
              + " ms: else the node is unhealthy between two polls");
    }
    Optional<? extends NodeConfig.Place> place =
        fields.has(ConfigKey.CHAIN_ABCI_URLS)
            ? id.flatMap(this::abci)
            : fields.has(ConfigKey.CHAIN_LEDGER) ? id.flatMap(this::ledger) : contracts();
    return id.isPresent() && place.isPresent()
        ? Optional.of(new NodeConfig.Chain(id.get(), place.get(), pollMillis, headAgeSecondsMax))
        : Optional.empty();
  }

  private Optional<NodeConfig.Ledger> ledger(RsmId id) {
    for (ConfigKey key : OF_CONTRACTS) {
      if (fields.has(key)) {
        fields.note(key, "remove it: a chain with chain.ledger has no contracts");
      }
    }
    return fields
        .text(ConfigKey.CHAIN_LEDGER, LedgerUrl.REMEDY, LedgerUrl::parse)
        .map(url -> new NodeConfig.Ledger(url, SigningDomain.ofLedger(id).inbox()));
  }

  private Optional<NodeConfig.Contracts> contracts() {
    Optional<List<URI>> rpcUrls = fields.urls(ConfigKey.CHAIN_RPC_URLS, HTTP);
    Optional<URI> webSocketUrl = fields.url(ConfigKey.CHAIN_WEB_SOCKET_URL, WEB_SOCKET);
    Optional<BridgeAddress> outbox = fields.address(ConfigKey.CHAIN_OUTBOX);
    Optional<BridgeAddress> inbox = fields.address(ConfigKey.CHAIN_INBOX);
    Optional<BridgeAddress> registry = fields.address(ConfigKey.CHAIN_REGISTRY);
    Optional<BridgeAddress> bridge = fields.addressIfAny(ConfigKey.CHAIN_BRIDGE);
    noteRepeat(ConfigKey.CHAIN_INBOX, inbox, ConfigKey.CHAIN_OUTBOX, outbox);
    noteRepeat(ConfigKey.CHAIN_REGISTRY, registry, ConfigKey.CHAIN_OUTBOX, outbox);
    noteRepeat(ConfigKey.CHAIN_REGISTRY, registry, ConfigKey.CHAIN_INBOX, inbox);
    noteRepeat(ConfigKey.CHAIN_BRIDGE, bridge, ConfigKey.CHAIN_OUTBOX, outbox);
    noteRepeat(ConfigKey.CHAIN_BRIDGE, bridge, ConfigKey.CHAIN_INBOX, inbox);
    Optional<Long> deploymentBlock =
        fields.number(ConfigKey.CHAIN_DEPLOYMENT_BLOCK, 0, Long.MAX_VALUE);
    Optional<LightClientOptions> proofs = new ProofsReader(fields).read();
    ChainProfile profile =
        ChainProfile.read(this::valueOf, (key, remedy) -> fields.note(keyOf(key), remedy));
    return rpcUrls.isEmpty()
            || outbox.isEmpty()
            || inbox.isEmpty()
            || registry.isEmpty()
            || deploymentBlock.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NodeConfig.Contracts(
                rpcUrls.get(),
                webSocketUrl,
                outbox.get(),
                inbox.get(),
                registry.get(),
                bridge,
                deploymentBlock.get(),
                proofs,
                profile));
  }

  /** A node never detects finality. {@link ProofsReader} checks that key's other values. */
  private Optional<Object> valueOf(ProfileKey key) {
    Optional<Object> value = fields.value(keyOf(key));
    return key == ProfileKey.FINALITY
        ? Optional.of(value.filter(ProofsReader.INSTANT::equals).orElse(ProofsReader.NODE))
        : value;
  }

  private static ConfigKey keyOf(ProfileKey key) {
    return ConfigKey.find("chain." + key).orElseThrow();
  }

  private Optional<NodeConfig.Abci> abci(RsmId id) {
    Stream.concat(OF_CONTRACTS.stream(), Stream.of(ConfigKey.CHAIN_LEDGER))
        .filter(key -> key != ConfigKey.CHAIN_TRUSTED_BLOCK && key != ConfigKey.CHAIN_TRUSTING_DAYS)
        .filter(fields::has)
        .forEach(key -> fields.note(key, "remove it: it does not go with chain.abci-urls"));
    return new ProofsReader(fields)
        .readAbci()
        .map(proofs -> new NodeConfig.Abci(proofs, SigningDomain.ofLedger(id).inbox()));
  }

  private void noteRepeat(
      ConfigKey key,
      Optional<BridgeAddress> address,
      ConfigKey otherKey,
      Optional<BridgeAddress> other) {
    if (address.isPresent() && address.equals(other)) {
      fields.note(
          key,
          "this is " + otherKey.key() + " too: one of the two is wrong, write its own address");
    }
  }
}
