package dev.mallard.config;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.spi.ConnectorProvider;
import dev.mallard.config.input.Urls;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.deliver.ReceiptWait;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** Builds a {@link NodeConfig} section by section, then checks the constraints between sections. */
final class ConfigReader {
  static final String NET_HOST = "0.0.0.0";
  static final String API_HOST = "127.0.0.1";
  static final int TAKEOVER_BLOCKS = 12;
  static final long GAS_MAX = 12_000_000;

  /**
   * The lowest allowed gas limit for a delivery. The node measures its balance by how many
   * deliveries at this limit it can pay, so the limit must cover a full bundle and its certificate
   * at the gas costs of Ethereum's Prague fork.
   */
  static final long GAS_MAX_MIN = 11_200_000;

  static final int RETENTION_BUNDLES = 10_000;
  static final int WAIT_SECONDS_MAX = 1_800;
  private static final int TRUST_HOURS_MIN = 7 * 24;

  private static final int HISTORY_MIN = 1_000;
  private static final int HISTORY_MAX = 1_000_000_000;
  private static final int READS_PER_SECOND_MAX = 1_000;
  private static final int PORT_MAX = 65_535;
  private static final int ORIGINS_MAX = 32;
  private static final int CHAINS_MAX = NodeConfig.REMOTES_MAX + 1;
  private static final Pattern ORIGIN =
      Pattern.compile("\\*|[a-z][a-z0-9+.-]*://[0-9a-z.-]+(:[0-9]{1,5})?");
  private static final String ORIGIN_REMEDY =
      "\"https://app.example.org\", in lower case and without a path or a slash at the end; or"
          + " \"*\" for all";

  private final TomlFields fields;
  private final List<TomlFields> remotes;
  private final List<Mistake> errors;

  /** Creates a reader. {@code remotes} holds the fields of each {@code [[remote]]} table. */
  ConfigReader(TomlFields fields, List<TomlFields> remotes, List<Mistake> errors) {
    this.fields = fields;
    this.remotes = List.copyOf(remotes);
    this.errors = errors;
  }

  /** Returns the configuration, or empty if any error was recorded. */
  Optional<NodeConfig> read(
      Map<String, ConnectorProvider> families, Map<String, String> environment) {
    Optional<Path> dataFolder = fields.path(ConfigKey.DATA_FOLDER, "the node's data folder");
    Optional<NodeConfig.Identity> identity = identity();
    Optional<NodeConfig.Chain> chain = new ChainReader(fields, families).read();
    List<NodeConfig.Remote> served = new RemotesReader(fields, remotes, families, errors).read();
    Optional<NodeConfig.Net> net = net();
    Optional<NodeConfig.Api> api = api();
    Optional<C3bParameters> c3b = new C3bReader(fields).read();
    NodeConfig.Delivery delivery = delivery();
    HttpSettings http = HttpSettings.read(fields, environment);
    NodeConfig.Index index =
        new NodeConfig.Index(
            history(),
            fields.integer(
                ConfigKey.INDEX_READS_PER_SECOND,
                1,
                READS_PER_SECOND_MAX,
                NodeConfig.Index.DEFAULT.readsPerSecond()));
    RoutineSettings routine = RoutineSettings.read(fields, remotes);
    checkRelations();
    if (!errors.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new NodeConfig(
            identity.orElseThrow(),
            chain.orElseThrow(),
            served,
            net.orElseThrow(),
            api.orElseThrow(),
            dataFolder.orElseThrow(),
            c3b.orElseThrow(),
            delivery,
            http,
            index,
            routine));
  }

  private Optional<NodeConfig.Identity> identity() {
    Optional<KeyLocation> key =
        fields.has(ConfigKey.IDENTITY_SIGNER) ? keyAtSigner() : keyInKeystore();
    return key.map(NodeConfig.Identity::new);
  }

  private Optional<KeyLocation> keyInKeystore() {
    if (fields.has(ConfigKey.IDENTITY_SIGNER_CA_FILE)) {
      fields.note(ConfigKey.IDENTITY_SIGNER_CA_FILE, "remove it, or set identity.signer");
    }
    Optional<Path> keystore = fields.file(ConfigKey.IDENTITY_KEYSTORE, "the bridge key's keystore");
    Optional<Path> password =
        fields.file(ConfigKey.IDENTITY_PASSWORD_FILE, "the file with the keystore's password");
    return keystore.isPresent() && password.isPresent()
        ? Optional.of(new KeyLocation.Keystore(keystore.get(), password.get()))
        : Optional.empty();
  }

  private Optional<KeyLocation> keyAtSigner() {
    for (String key : List.of(ConfigKey.IDENTITY_KEYSTORE, ConfigKey.IDENTITY_PASSWORD_FILE)) {
      if (fields.has(key)) {
        fields.note(key, "remove it: the bridge key is at identity.signer");
      }
    }
    Optional<URI> signer = fields.url(ConfigKey.IDENTITY_SIGNER, Urls.HTTP);
    Optional<Bytes> publicKey = fields.publicKey(ConfigKey.IDENTITY_SIGNER_KEY);
    Optional<CaFile> ca = fields.caFile(ConfigKey.IDENTITY_SIGNER_CA_FILE);
    if (ca.isPresent()
        && signer.filter(url -> !"https".equalsIgnoreCase(url.getScheme())).isPresent()) {
      fields.note(
          ConfigKey.IDENTITY_SIGNER_CA_FILE, "remove it, or make identity.signer an https URL");
    }
    return signer.isPresent() && publicKey.isPresent()
        ? Optional.of(new KeyLocation.Signer(signer.get(), publicKey.get(), ca))
        : Optional.empty();
  }

  private Optional<NodeConfig.Net> net() {
    String host = fields.host(ConfigKey.NET_LISTEN_HOST, NET_HOST);
    Optional<Endpoint> endpoint = fields.endpoint(ConfigKey.NET_ENDPOINT);
    if (fields.has(ConfigKey.CHAIN_LEDGER) && !fields.has(ConfigKey.NET_ENDPOINT)) {
      fields.note(
          ConfigKey.NET_ENDPOINT,
          "write the address at which peers reach this node, \"host:port\": a ledger's node"
              + " announces it itself");
    }
    Protection protection = protection();
    return fields
        .number(ConfigKey.NET_PORT, 1, PORT_MAX)
        .map(port -> new NodeConfig.Net(endpoint, host, port.intValue(), protection));
  }

  private Protection protection() {
    if (!fields.has(ConfigKey.NET_PROTECTION)) {
      return Protection.SIGNED;
    }
    Protection protection =
        fields
            .text(
                ConfigKey.NET_PROTECTION,
                "write \"signed\", \"encrypted\" or \"plain\"",
                text ->
                    Stream.of(Protection.values())
                        .filter(each -> each.configName().equals(text))
                        .findAny())
            .orElse(Protection.SIGNED);
    if (!protection.isSigned()
        && !(fields.has(ConfigKey.CHAIN_LEDGER)
            && remotes.stream().allMatch(RemotesReader::hasNoContracts))) {
      fields.note(
          ConfigKey.NET_PROTECTION,
          "write \"signed\": signatures may be turned off only between ledgers");
    }
    return protection;
  }

  private Optional<NodeConfig.Api> api() {
    String host = fields.host(ConfigKey.API_HOST, API_HOST);
    Optional<Long> port = fields.number(ConfigKey.API_PORT, 1, PORT_MAX);
    Optional<Path> tokenFile =
        fields.has(ConfigKey.API_TOKEN_FILE)
            ? fields.file(ConfigKey.API_TOKEN_FILE, "the file with the REST token")
            : Optional.empty();
    tokenFile.ifPresent(this::checkToken);
    Optional<NodeConfig.Api> api =
        port.map(number ->
            new NodeConfig.Api(
                host,
                number.intValue(),
                tokenFile,
                fields.flag(ConfigKey.API_PUBLIC),
                fields.list(
                    ConfigKey.API_ALLOWED_ORIGINS,
                    ORIGINS_MAX,
                    ORIGIN_REMEDY,
                    ConfigReader::origin),
                fields.files(ConfigKey.API_CHAIN_FILES, CHAINS_MAX, "chain files"),
                MobileWallet.read(fields),
                TrustedProxies.read(fields)));
    if (api.isPresent() && !api.get().isLoopback() && !fields.has(ConfigKey.API_TOKEN_FILE)) {
      fields.note(
          ConfigKey.API_TOKEN_FILE,
          "name a file with a token, because api.host is "
              + host
              + "; or set api.host to 127.0.0.1");
    }
    if (api.isPresent() && api.get().isPublic() && !fields.has(ConfigKey.API_TOKEN_FILE)) {
      fields.note(
          ConfigKey.API_PUBLIC,
          "name a file with a token for the operator's routes in api.token-file; or write false");
    }
    return api;
  }

  private static Optional<String> origin(String text) {
    return Optional.of(text).filter(ORIGIN.asMatchPredicate());
  }

  private void checkToken(Path file) {
    try {
      ApiToken.read(file);
    } catch (IOException unusable) {
      fields.note(ConfigKey.API_TOKEN_FILE, String.valueOf(unusable.getMessage()));
    }
  }

  private NodeConfig.Delivery delivery() {
    return new NodeConfig.Delivery(
        fields.integer(ConfigKey.DELIVERY_TAKEOVER_BLOCKS, 1, 10_000, TAKEOVER_BLOCKS),
        fields.number(ConfigKey.DELIVERY_GAS_MAX, GAS_MAX_MIN, 1_000_000_000, GAS_MAX),
        fields.integer(ConfigKey.DELIVERY_RETENTION_BUNDLES, 0, 10_000_000, RETENTION_BUNDLES),
        fields.integer(ConfigKey.DELIVERY_WAIT_SECONDS_MAX, 10, 1_000_000, WAIT_SECONDS_MAX),
        fields.integer(ConfigKey.DELIVERY_TRUST_HOURS_MIN, 1, 720, TRUST_HOURS_MIN),
        fields.integer(
            ConfigKey.DELIVERY_STALL_SECONDS_MAX, 0, 86_400, NodeConfig.Delivery.STALL_SECONDS_MAX),
        fields.integer(
            ConfigKey.DELIVERY_RECEIPT_WAIT_SECONDS, 0, (int) ReceiptWait.LIMIT.toSeconds(), 0));
  }

  private void checkRelations() {
    Optional<Object> port = fields.value(ConfigKey.NET_PORT);
    if (port.isPresent() && port.equals(fields.value(ConfigKey.API_PORT))) {
      fields.note(ConfigKey.API_PORT, "choose another port: it must differ from net.port");
    }
    Optional<Object> password = fields.value(ConfigKey.IDENTITY_PASSWORD_FILE);
    if (password.isPresent() && password.equals(fields.value(ConfigKey.IDENTITY_KEYSTORE))) {
      fields.note(
          ConfigKey.IDENTITY_PASSWORD_FILE,
          "choose another file: it must differ from " + ConfigKey.IDENTITY_KEYSTORE);
    }
  }

  private int history() {
    if (fields.value(ConfigKey.INDEX_HISTORY).orElse(0) instanceof String word
        && word.matches("(?!all$)\\D*")) {
      fields.note(
          ConfigKey.INDEX_HISTORY,
          "write \"all\", or a number from " + HISTORY_MIN + " to " + HISTORY_MAX);
      return NodeConfig.Index.DEFAULT.history();
    }
    return fields.value(ConfigKey.INDEX_HISTORY).filter("all"::equals).isPresent()
        ? Integer.MAX_VALUE
        : fields.integer(
            ConfigKey.INDEX_HISTORY, HISTORY_MIN, HISTORY_MAX, NodeConfig.Index.DEFAULT.history());
  }
}
