package dev.mallard.config;

import dev.mallard.chain.spi.ConnectorProvider;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The configuration keys common to all nodes. {@code node.example.toml} documents each of them. */
final class ConfigKey {
  private static final Map<String, Echo> COMMON_KEYS = new LinkedHashMap<>();

  static final String DATA_FOLDER = key("data-folder");

  static final String IDENTITY_KEYSTORE = key("identity.keystore");
  static final String IDENTITY_PASSWORD_FILE = key("identity.password-file", Echo.NEVER);
  static final String IDENTITY_SIGNER = key("identity.signer", Echo.WITHOUT_CREDENTIALS);
  static final String IDENTITY_SIGNER_KEY = key("identity.signer-key");
  static final String IDENTITY_SIGNER_CA_FILE = key("identity.signer-ca-file");

  static final String CHAIN_ID = key("chain.id");
  static final String CHAIN_FAMILY = key("chain.family");
  static final String CHAIN_RPC_CA_FILE = key("chain.rpc-ca-file");
  static final String CHAIN_POLL_MILLIS = key("chain.poll-millis");
  static final String CHAIN_HEAD_AGE_SECONDS_MAX = key("chain.head-age-seconds-max");

  static final String REMOTE_ID = key("remote.id");
  static final String REMOTE_FAMILY = key("remote.family");
  static final String REMOTE_INBOX = key("remote.inbox");
  static final String REMOTE_BRIDGE = key("remote.bridge");
  static final String REMOTE_CONTACTS = key("remote.contacts");
  static final String REMOTE_REGISTRY = key("remote.registry");
  static final String REMOTE_RPC_URLS = key("remote.rpc-urls", Echo.WITHOUT_CREDENTIALS);

  static final String REMOTE_PRICE_RPC_URLS =
      key("remote.price-rpc-urls", Echo.WITHOUT_CREDENTIALS);
  static final String REMOTE_COIN_VALUE = key("remote.coin-value");
  static final String REMOTE_PRICE_FEED = key("remote.price-feed");
  static final String NET_ENDPOINT = key("net.endpoint");
  static final String NET_LISTEN_HOST = key("net.listen-host");
  static final String NET_PORT = key("net.port");
  static final String NET_PROTECTION = key("net.protection");

  static final String API_HOST = key("api.host");
  static final String API_PORT = key("api.port");
  static final String API_TOKEN_FILE = key("api.token-file", Echo.NEVER);
  static final String API_PUBLIC = key("api.public");
  static final String API_ALLOWED_ORIGINS = key("api.allowed-origins");
  static final String API_TRUSTED_PROXIES = key("api.trusted-proxies");
  static final String API_ALGORAND_WALLETS = key("api.algorand-wallets");
  static final String API_CHAIN_FILES = key("api.chain-files");

  static final String HTTP_PROXY = key("http.proxy", Echo.WITHOUT_CREDENTIALS);
  static final String HTTP_HEADERS_FILE = key("http.headers-file", Echo.NEVER);

  static final String C3B_WINDOW_BUNDLES = key("c3b.window-bundles");
  static final String C3B_WINDOW_BYTES = key("c3b.window-bytes");
  static final String C3B_PHI_BITS = key("c3b.phi-bits");
  static final String C3B_QUANTUM = key("c3b.quantum");
  static final String C3B_TICK_MILLIS = key("c3b.tick-millis");
  static final String C3B_LOSS_TIMEOUT_MILLIS_INITIAL = key("c3b.loss-timeout-millis-initial");
  static final String C3B_LOSS_TIMEOUT_MILLIS_MIN = key("c3b.loss-timeout-millis-min");
  static final String C3B_LOSS_TIMEOUT_MILLIS_MAX = key("c3b.loss-timeout-millis-max");
  static final String C3B_ACK_INTERVAL_MILLIS = key("c3b.ack-interval-millis");
  static final String C3B_HEARTBEAT_MILLIS = key("c3b.heartbeat-millis");
  static final String C3B_FETCH_BATCH_BUNDLES = key("c3b.fetch-batch-bundles");

  static final String DELIVERY_TAKEOVER_BLOCKS = key("delivery.takeover-blocks");
  static final String DELIVERY_GAS_MAX = key("delivery.gas-max");
  static final String DELIVERY_RETENTION_BUNDLES = key("delivery.retention-bundles");
  static final String DELIVERY_WAIT_SECONDS_MAX = key("delivery.wait-seconds-max");
  static final String DELIVERY_TRUST_HOURS_MIN = key("delivery.trust-hours-min");
  static final String DELIVERY_STALL_SECONDS_MAX = key("delivery.stall-seconds-max");
  static final String ROUTINE_RELEASE_BUDGET = key("routine.release-budget");
  static final String ROUTINE_PRICE_BUDGET = key("routine.price-budget");
  static final String ROUTINE_PRICE_FEED = key("routine.price-feed");
  static final String ROUTINE_FEED_AGE_SECONDS_MAX = key("routine.feed-age-seconds-max");
  static final String DELIVERY_RECEIPT_WAIT_SECONDS = key("delivery.receipt-wait-seconds");
  static final String INDEX_HISTORY = key("index.history");
  static final String INDEX_READS_PER_SECOND = key("index.reads-per-second");

  /**
   * The key for the URL of the local ledger. The ledger connector reads its value, but the common
   * validation also checks whether it is set, for example for the {@code [net]} table.
   */
  static final String CHAIN_LEDGER = "chain.ledger";

  /**
   * The name of the TOML table that describes the local chain, and holds the keys that chain
   * connectors define.
   */
  static final String CHAIN = "chain";

  /**
   * How much of a key's value an error message may quote, given that third parties may read logs
   * and terminals.
   */
  enum Echo {
    /** Error messages show the value in full. */
    FULL,
    /**
     * Error messages show the value in full unless it contains an at sign or a slash. Such a value
     * may be a URL with a secret, and is treated as in {@link #WITHOUT_CREDENTIALS}.
     */
    WITHOUT_URLS,
    /**
     * Error messages show only a URL's scheme, host and port, because RPC providers put API keys in
     * the other parts.
     */
    WITHOUT_CREDENTIALS,
    /**
     * Error messages never show the value. Used for paths of secret files, where users may enter
     * the secret itself by accident.
     */
    NEVER
  }

  /** The name of the array of tables that has one table for each remote chain. */
  static final String REMOTE = "remote";

  /** The prefix of the environment variables that can set keys. */
  static final String VARIABLE_PREFIX = "MALLARD_";

  private ConfigKey() {}

  private static String key(String key) {
    return key(key, Echo.FULL);
  }

  private static String key(String key, Echo echo) {
    COMMON_KEYS.put(key, echo);
    return key;
  }

  /**
   * Returns the keys common to all nodes and those of the given connector providers, such as {@code
   * net.port}. Each key is mapped to how much of its value error messages may show.
   */
  static Map<String, Echo> all(Collection<ConnectorProvider> providers) {
    Map<String, Echo> all = new LinkedHashMap<>(COMMON_KEYS);
    for (ConnectorProvider provider : providers) {
      new TreeSet<>(provider.keys()).forEach(key -> all.putIfAbsent(CHAIN + "." + key, Echo.FULL));
      provider.secretKeys().forEach(key -> all.put(CHAIN + "." + key, Echo.WITHOUT_CREDENTIALS));
    }
    return all;
  }

  /**
   * Returns the name of the environment variable that overrides a key, such as {@code
   * MALLARD_NET_PORT} for {@code net.port}.
   */
  static String variableOf(String key) {
    return VARIABLE_PREFIX + key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
  }

  /** Returns the names of the file's tables, such as {@code net} and {@code api}. */
  static Set<String> sections() {
    return COMMON_KEYS.keySet().stream()
        .filter(key -> key.indexOf('.') > 0)
        .map(key -> key.substring(0, key.indexOf('.')))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
