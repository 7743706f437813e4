package dev.mallard.config;

import static dev.mallard.config.ConfigFolder.errors;
import static dev.mallard.config.ConfigFolder.validConfig;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.cometbft.LightClientOptions;
import dev.mallard.operations.evm.connector.EvmChain;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.sign.SigningDomain;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfigFileTest {
  @TempDir private Path folder = Path.of("");

  @SuppressWarnings("NullAway.Init")
  private ConfigFolder example;

  @BeforeEach
  void writeExample() throws IOException {
    example = new ConfigFolder(folder);
  }

  @Test
  void exampleIsValidAndItsPathsAreRelativeToItsFolder() {
    NodeConfig config = validConfig(example.read());
    assertEquals(folder.resolve("data").toAbsolutePath(), config.dataFolder());
    assertEquals(
        new KeyLocation.Keystore(
            folder.resolve("bridge-key.json").toAbsolutePath(),
            folder.resolve("bridge-key.password").toAbsolutePath()),
        config.identity().key());
    assertEquals(31337, config.chain().id().value());
    assertEquals("127.0.0.1", config.api().host());
    assertEquals(Optional.empty(), config.api().tokenFile());
    assertEquals(C3bParameters.defaults(), config.c3b());
  }

  @Test
  void exampleListsEveryKeyWithItsActualDefault() throws IOException {
    String text = ConfigFile.example();
    String uncommented = text.replaceAll("(?m)^# ([a-z-]+) = ([0-9]+|\"[0-9.]+\")$", "$1 = $2");
    assertEquals(validConfig(example.read()), validConfig(reread(uncommented)));
    for (String key : ConfigFile.keys()) {
      String last = key.substring(key.indexOf('.') + 1);
      assertTrue(text.matches("(?s).*\n(# )?" + last + " = .*"), key + " is undocumented");
    }
  }

  @Test
  void theWatchdogIsOnUnlessItsLimitIsZero() throws IOException {
    assertEquals(300, validConfig(example.read()).delivery().stallSecondsMax());
    example.with("# stall-seconds-max", "stall-seconds-max = 0");
    assertEquals(0, validConfig(example.read()).delivery().stallSecondsMax());
    example.with("stall-seconds-max", "stall-seconds-max = -1");
    assertTrue(has(errors(example.read()), "delivery.stall-seconds-max", "86400"));
  }

  @Test
  void trustHoursMinIsReadFromTheFile() throws IOException {
    assertEquals(168, validConfig(example.read()).delivery().trustHoursMin());
    example.with("# trust-hours-min", "trust-hours-min = 72");
    assertEquals(72, validConfig(example.read()).delivery().trustHoursMin());
    example.with("trust-hours-min", "trust-hours-min = 0");
    assertTrue(has(errors(example.read()), "delivery.trust-hours-min", "720"));
  }

  private ConfigResult reread(String text) throws IOException {
    example.write("node.toml", text);
    return example.read();
  }

  @Test
  void theExampleInTheDocsIsTheOneInTheJar() throws IOException {
    Path docs = Path.of("").toAbsolutePath().resolveSibling("docs/node.example.toml");
    assertEquals(ConfigFile.example(), Files.readString(docs));
  }

  @Test
  void flagsOverrideTheEnvironmentWhichOverridesTheFile() {
    Map<String, String> environment =
        Map.of("MALLARD_NET_PORT", "7002", "MALLARD_API_PORT", "8002");
    NodeConfig config = validConfig(example.read(environment, Map.of("net.port", "7003")));
    assertEquals(7003, config.net().port());
    assertEquals(8002, config.api().port());
  }

  /** Returns the environment variables that the kubelet sets for a Service with one named port. */
  private static Map<String, String> service(String name, String address, String protocol) {
    String link =
        protocol + "://" + (address.contains(":") ? "[" + address + "]" : address) + ":80";
    String port = name + "_PORT_80_" + protocol.toUpperCase(Locale.ROOT);
    return Map.of(
        name + "_SERVICE_HOST",
        address,
        name + "_SERVICE_PORT",
        "80",
        name + "_SERVICE_PORT_HTTP_API",
        "80",
        name + "_PORT",
        link,
        port,
        link,
        port + "_PROTO",
        protocol,
        port + "_PORT",
        "80",
        port + "_ADDR",
        address);
  }

  @Test
  void kubernetesServiceVariablesAreIgnored() {
    Map<String, String> environment = new HashMap<>();
    for (String name : List.of("", "_API", "_CHAIN", "_REMOTE", "_API_2", "_LOG")) {
      environment.putAll(service("MALLARD" + name, "10.0.0.1", "tcp"));
    }
    environment.putAll(service("MALLARD_NET", "fd00::1", "udp"));
    assertEquals(example.read(), example.read(environment, Map.of()));

    environment.put("MALLARD_API_PORT", "8002");
    assertEquals(8002, validConfig(example.read(environment, Map.of())).api().port());
  }

  @Test
  void mistypedVariableIsNotIgnoredAsAServiceVariable() {
    Map.of(
            "MALLARD_API_PROT", "tcp://10.0.0.1:80",
            "MALLARD_API_PORT", "http://10.0.0.1:80",
            "MALLARD_NET_SERVICE_HOST", "bridge.example.org",
            "MALLARD_NET_PORT_2", "80",
            "MALLARD_LOG_FORMAT", "jsno")
        .forEach((name, value) -> {
          List<String> found = errors(example.read(Map.of(name, value), Map.of()));
          assertTrue(found.size() == 1 && found.getFirst().contains(name), found::toString);
        });
  }

  @Test
  void otherMistypedLogVariablesWarn() {
    ConfigResult reading =
        example.read(
            Map.of(
                "MALLARD_LOG_FORMAT",
                "JSON",
                "MALLARD_LOG_FROMAT",
                "json",
                "MALLARD_LOG_LEVEL",
                "warning"),
            Map.of());
    assertEquals(
        List.of(
            "MALLARD_LOG_FROMAT is ignored; did you mean MALLARD_LOG_FORMAT?",
            "MALLARD_LOG_LEVEL is not one of TRACE, DEBUG, INFO, WARN, ERROR and OFF"),
        ((ConfigResult.Valid) reading).warnings());
  }

  @Test
  void aListInAVariableIsSeparatedByCommas() {
    NodeConfig config =
        validConfig(
            example.read(Map.of("MALLARD_CHAIN_RPC_URLS", "http://a:1,https://b:2"), Map.of()));
    assertEquals(2, EvmChain.of(config.chain()).orElseThrow().rpcUrls().size());
  }

  private EvmChain contracts() {
    return EvmChain.of(validConfig(example.read()).chain()).orElseThrow();
  }

  @Test
  void aChainMayHaveALedgerInsteadOfContracts() throws IOException {
    example.with("# ledger", "ledger = \"http://127.0.0.1:2379/mallard/\"");
    List<String> found = errors(example.read());
    assertEquals(6, found.size(), found::toString);
    assertTrue(has(found, "chain.outbox", "has no contracts"), found::toString);
    assertTrue(has(found, "net.endpoint", "a ledger's node"), found::toString);
    example
        .with("# endpoint", "endpoint = \"a:7001\"")
        .with("# protection", "protection = \"plain\"");
    assertTrue(has(errors(example.read()), "net.protection", "only between ledgers"));
    for (String key : List.of("rpc-urls", "outbox", "inbox", "registry", "deployment-block")) {
      example.with(key, "");
    }
    example.with("inbox", "inbox = \"none\"");
    NodeConfig config = validConfig(example.read());
    assertEquals(Optional.empty(), EvmChain.of(config.chain()));
    assertEquals(SigningDomain.ofLedger(config.chain().id()).inbox(), config.chain().inbox());
    assertEquals(
        SigningDomain.ofLedger(config.remotes().getFirst().id()).inbox(),
        config.remotes().getFirst().inbox());

    ConfigResult hosted = example.read(Map.of(), Map.of("chain.ledger", "file://srv/blocks.log"));
    assertTrue(has(errors(hosted), "chain.ledger", "file:/srv/blocks.log"));
  }

  @Test
  void anAbciChainNeedsATrustedBlockAndNoContracts() throws IOException {
    example.with("# abci-urls", "abci-urls = [\"http://127.0.0.1:26657\"]");
    List<String> found = errors(example.read());
    assertEquals(6, found.size(), found::toString);
    assertTrue(has(found, "chain.outbox", "chain.abci-urls"), found::toString);
    assertTrue(has(found, "chain.trusted-block", "height:hash"), found::toString);
  }

  @Test
  void allErrorsAreReportedAtOnce() throws IOException {
    example
        .with("port = 7001", "port = 70010")
        .with("inbox = \"0x0000000000000000000000000000000000000a02\"", "inbox = \"0x12\"")
        .with("id = 31338", "")
        .with("keystore = ", "keystore = \"gone.json\"")
        .with("# phi-bits", "phi-bits = 2000")
        .with("# takeover-blocks", "takeover-block = 5");
    List<String> found = errors(example.read(Map.of("MALLARD_API_PROT", "1"), Map.of()));
    assertEquals(7, found.size(), found::toString);
    assertTrue(
        found.stream().anyMatch(m -> m.matches("net\\.port \\(line \\d+\\) = 70010: .*1 to 65535")),
        found::toString);
    assertTrue(has(found, "chain.inbox", "0x12", "40 hex digits"), found::toString);
    assertTrue(has(found, "remote.id", "(nothing)", "write a number"), found::toString);
    assertTrue(has(found, "identity.keystore", "gone.json", "keystore"), found::toString);
    assertTrue(
        has(found, "c3b.phi-bits", "2000", "at most c3b.window-bundles, which is 1024"),
        found::toString);
    assertTrue(
        has(found, "delivery.takeover-block ", "did you mean delivery.takeover-blocks?", ""),
        found::toString);
    assertTrue(
        has(found, "MALLARD_API_PROT", "did you mean MALLARD_API_PORT?", ""), found::toString);
  }

  @Test
  void theBridgeKeyIsInAKeystoreOrAtASigner() throws IOException {
    String publicKey = "0x" + "ab".repeat(64);
    example
        .with("# signer =", "signer = \"http://127.0.0.1:9000\"")
        .with("# signer-key", "signer-key = \"" + publicKey.substring(2) + "\"");
    List<String> found = errors(example.read());
    assertEquals(3, found.size(), found::toString);
    assertTrue(has(found, "identity.keystore", "remove it"), found::toString);
    assertTrue(has(found, "identity.password-file", "remove it"), found::toString);
    assertTrue(has(found, "identity.signer-key", "128 hex digits"), found::toString);
    example
        .with("keystore", "")
        .with("password-file", "")
        .with("signer-key", "signer-key = \"" + publicKey + "\"");
    assertEquals(
        new KeyLocation.Signer(URI.create("http://127.0.0.1:9000"), Bytes.fromHexString(publicKey)),
        validConfig(example.read()).identity().key());
  }

  private static boolean has(List<String> errors, String... parts) {
    return errors.stream().anyMatch(m -> List.of(parts).stream().allMatch(m::contains));
  }

  @Test
  void noErrorShowsASecret() throws IOException {
    example
        .with("password-file", "password-file = \"hunter2\"")
        .with("rpc-urls", "rpc-urls = \"ftp://user:hunter2@host/hunter2\"")
        .with(
            "# web-socket-url",
            "web-socket-url = \"http://user:hunter2@host:1/v3/hunter2?key=hunter2\"")
        .with("# A one-line file with the keystore's password", "passwd = \"hunter2\"")
        .with("# token-file", "token-file = \"hunter2\"");
    List<String> found =
        errors(example.read(Map.of("MALLARD_API_TOKEN", "hunter2"), Map.of("x", "hunter2")));
    assertEquals(7, found.size(), found::toString);
    assertFalse(found.toString().contains("hunter2"), found::toString);
    assertTrue(has(found, "http://host:1/…"), found::toString);
  }

  @Test
  void aSyntaxErrorNamesItsLineAndShowsNoSecret() throws IOException {
    example.with("password-file", "password-file = hunter2-hunter2");
    List<String> found = errors(example.read());
    assertTrue(found.getFirst().startsWith("line "), found::toString);
    assertFalse(found.toString().contains("hunter2"), found::toString);
  }

  @Test
  void anAddressWithAWrongChecksumIsRefused() throws IOException {
    example.with("outbox", "outbox = \"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed\"");
    assertEquals("0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed", contracts().outbox().toHex());
    example.with("outbox", "outbox = \"0x5AAeb6053F3E94C9b9A09f33669435E7Ef1BeAed\"");
    assertTrue(has(errors(example.read()), "chain.outbox", "EIP-55"));
  }

  @Test
  void nonLoopbackApiAddressNeedsAToken() throws IOException {
    example.with("# host", "host = \"0.0.0.0\"");
    assertTrue(has(errors(example.read()), "api.token-file", "0.0.0.0"));
    example.with("# token-file", "token-file = \"api.token\"");
    assertFalse(validConfig(example.read()).api().isLoopback());
    example.write("api.token", "short");
    assertTrue(has(errors(example.read()), "api.token-file", "24"));
  }

  @Test
  void relationsBetweenKeysAreChecked() throws IOException {
    example
        .with("id = 31338", "id = 31337")
        .with("port = 8001", "port = 7001")
        .with("# head-age-seconds-max", "head-age-seconds-max = 2")
        .with("# poll-millis", "poll-millis = 3000")
        .with("registry", "registry = \"0x0000000000000000000000000000000000000a01\"")
        .with("# loss-timeout-millis-max", "loss-timeout-millis-max = 2000")
        .with("# heartbeat-millis", "heartbeat-millis = 50");
    List<String> found = errors(example.read());
    assertTrue(has(found, "remote.id", "chain.id"), found::toString);
    assertTrue(has(found, "api.port", "net.port"), found::toString);
    assertTrue(has(found, "chain.head-age-seconds-max", "poll-millis"), found::toString);
    assertTrue(has(found, "chain.registry", "chain.outbox"), found::toString);
    assertTrue(
        has(found, "c3b.loss-timeout-millis-max", "c3b.loss-timeout-millis-initial"),
        found::toString);
    assertTrue(has(found, "c3b.heartbeat-millis", "c3b.ack-interval-millis"), found::toString);
    assertEquals(6, found.size(), found::toString);
  }

  @Test
  void verifiedFinalityNeedsCometUrlsAndATrustedBlock() throws IOException {
    assertEquals(Optional.empty(), contracts().proofs());
    example.with("# finality", "finality = \"verified\"");
    List<String> found = errors(example.read());
    assertEquals(2, found.size(), found::toString);
    assertTrue(has(found, "chain.comet-urls", "(nothing)"), found::toString);
    assertTrue(has(found, "chain.trusted-block", "latest_block_hash"), found::toString);
    example
        .with("# comet-urls", "comet-urls = [\"http://127.0.0.1:26657\"]")
        .with("# trusted-block", "trusted-block = \"12:" + "AB".repeat(32) + "\"");
    LightClientOptions proofs = contracts().proofs().orElseThrow();
    assertEquals(12, proofs.trustedBlock().ref().number());
    assertEquals(Duration.ofDays(14), proofs.trustingPeriod());
    example.with("finality", "# finality = \"node\"");
    assertTrue(has(errors(example.read()), "chain.trusted-block", "has no effect otherwise"));
  }

  @Test
  void remoteWithoutContactsOrRegistryIsAnError() throws IOException {
    example.with("contacts", "");
    List<String> found = errors(example.read());
    assertEquals(1, found.size(), found::toString);
    assertTrue(has(found, "remote.contacts", "remote.registry"), found::toString);
    example.with("[[remote]]", "[remote]");
    assertEquals(found, errors(example.read()));
  }

  @Test
  void allowedOriginsMustUseBrowserOriginSyntax() throws IOException {
    assertEquals(List.of(), validConfig(example.read()).api().allowedOrigins());
    example
        .with("# public", "public = true")
        .with("# token-file", "token-file = \"api.token\"")
        .with("# allowed-origins", "allowed-origins = [\"https://app.example.org\"]");
    NodeConfig.Api api = validConfig(example.read()).api();
    assertTrue(api.isPublic());
    assertEquals(List.of("https://app.example.org"), api.allowedOrigins());
    assertEquals(
        List.of("http://localhost:5173", "*"),
        validConfig(
                example.read(
                    Map.of("MALLARD_API_ALLOWED_ORIGINS", "http://localhost:5173,*"), Map.of()))
            .api()
            .allowedOrigins());
    for (String wrong : List.of("https://app.example.org/", "app.example.org", "HTTPS://A", "")) {
      List<String> found =
          errors(example.read(Map.of(), Map.of("api.allowed-origins", wrong, "api.public", "1")));
      assertEquals(2, found.size(), found::toString);
      assertTrue(has(found, "api.allowed-origins", "slash at the end"), found::toString);
      assertTrue(has(found, "api.public", "true or false"), found::toString);
    }
  }

  @Test
  void algorandWalletsAreKnownNamesWithAnOptionalRelay() throws IOException {
    assertEquals(List.of(), validConfig(example.read()).api().algorandWallets());
    example.with("# algorand-wallets", "algorand-wallets = ['pera', 'defly=https://a.example:8/']");
    assertEquals(
        List.of(
            new MobileWallet(MobileWallet.Vendor.PERA, Optional.empty()),
            new MobileWallet(
                MobileWallet.Vendor.DEFLY, Optional.of(URI.create("https://a.example:8")))),
        validConfig(example.read()).api().algorandWallets());
    for (String wrong :
        List.of(
            "lute",
            "pera,pera",
            "pera=",
            "pera=wss://a",
            "pera=https://*.a",
            "pera=https://a..b",
            "pera=https://a:65536",
            "pera=https://a/b",
            "pera=https://a; script-src *")) {
      List<String> found = errors(example.read(Map.of(), Map.of("api.algorand-wallets", wrong)));
      assertTrue(has(found, "api.algorand-wallets", "each"), found::toString);
    }
  }

  @Test
  void publicApiNeedsATokenFile() throws IOException {
    example.with("# public", "public = true");
    List<String> found = errors(example.read());
    assertEquals(1, found.size(), found::toString);
    assertTrue(has(found, "api.public", "true"), found::toString);
    assertTrue(has(found, "api.public", "api.token-file"), found::toString);
  }

  @Test
  void missingFileIsASingleError() {
    ConfigResult reading = ConfigFile.read(folder.resolve("gone.toml"), Map.of(), Map.of());
    List<String> found = errors(reading);
    assertEquals(1, found.size(), found::toString);
    assertTrue(has(found, "--config", "gone.toml", "mallard init"), found::toString);
  }

  @Test
  @Tag("DLV-1")
  void everyBundleFitsTheLowestAllowedDeliveryGasLimit() {
    long largest = BundleLimits.V1.gasMax() + DeliveryCost.certificateGas(700, 467);
    assertTrue(largest <= ConfigReader.GAS_MAX_MIN, "a full bundle takes " + largest);
  }
}
