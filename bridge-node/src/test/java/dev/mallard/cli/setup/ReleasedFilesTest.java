package dev.mallard.cli.setup;

import static dev.mallard.cli.setup.SetupSample.chain;
import static dev.mallard.cli.setup.SetupSample.endpoint;
import static dev.mallard.cli.setup.SetupSample.ledger;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.provider.LedgerChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.connector.EvmChain;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.picsou.internal.certify.Protection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the configurations and chain files of each release load with the expected values. */
class ReleasedFilesTest {
  private static final Path FIXTURES = Path.of("src/test/fixtures").toAbsolutePath();
  private static final Path WITH_CHAIN_SETTINGS = FIXTURES.resolve("46f7d67f");
  private static final Path WITH_ALGORAND = FIXTURES.resolve("01c387d3");
  private static final Path RELEASE_040 = FIXTURES.resolve("f25eae4b4");
  private static final Path RELEASE_050 = FIXTURES.resolve("5c1ed1e79");

  @TempDir Path folder;

  static List<Path> releases() {
    return List.of(
        FIXTURES.resolve("1b2c32ae"), WITH_CHAIN_SETTINGS, WITH_ALGORAND, RELEASE_040, RELEASE_050);
  }

  static List<Path> releasesWithAlgorand() {
    return List.of(WITH_ALGORAND, RELEASE_040, RELEASE_050);
  }

  static List<Path> releasesWithChainSettings() {
    return List.of(WITH_CHAIN_SETTINGS, WITH_ALGORAND, RELEASE_040, RELEASE_050);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void chainFilesAreReadInFullAndWrittenWithTheReleasedKeys(Path release) throws IOException {
    assertEquals(chain(1), ChainFile.read(release.resolve("chain-1.toml")));
    assertEquals(Optional.of(ledger()), LedgerFile.read(release.resolve("ledger-3.toml")));
    assertEquals(
        settings(Files.readString(release.resolve("chain-1.toml"))), settings(chain(1).toToml()));
    assertEquals(
        settings(Files.readString(release.resolve("ledger-3.toml"))), settings(ledger().toToml()));
  }

  @ParameterizedTest
  @MethodSource("releasesWithChainSettings")
  void aChainFileWithAllSettingsIsReadInFullAndWrittenWithTheReleasedKeys(Path release)
      throws IOException {
    Path file = release.resolve("chain-5.toml");
    assertEquals(ChainSettingsSample.chain(), ChainFile.read(file));
    assertEquals(settings(Files.readString(file)), settings(ChainSettingsSample.chain().toToml()));
  }

  @ParameterizedTest
  @MethodSource("releasesWithChainSettings")
  void theConfigurationWithAProfileIsReadInFull(Path release) throws IOException {
    NodeConfig config = config(release, "profile-node.toml");
    EvmChain read = EvmChain.of(config.chain()).orElseThrow();
    assertEquals(ChainSettingsSample.chain().profile(), read.profile());
    assertEquals(List.of(ChainSettingsSample.chain().rpc()), read.rpcUrls());
    assertEquals(List.of(), ConfiguredChains.errors(config));
  }

  @ParameterizedTest
  @MethodSource("releasesWithAlgorand")
  void anAlgorandChainFileIsReadInFullAndWrittenWithTheReleasedKeys(Path release)
      throws IOException {
    Path file = release.resolve("chain-6.toml");
    assertEquals(AlgorandSample.chain(), Families.read(file));
    assertEquals(settings(Files.readString(file)), settings(AlgorandSample.chain().toToml()));
  }

  @ParameterizedTest
  @MethodSource("releasesWithAlgorand")
  void theAlgorandNodeConfigurationIsReadInFull(Path release) throws IOException {
    NodeConfig config = config(release, "algorand-node.toml");
    AlgorandChainFile own = AlgorandSample.chain();
    assertEquals(
        List.of(
            new AlgorandChainFile(
                own.id(),
                own.rpc(),
                own.genesisHash(),
                own.apps(),
                own.deploymentBlock(),
                ChainListing.NONE)),
        AlgorandChainFile.of(config.chain()));
    assertEquals(List.of(own, chain(2)), ConfiguredChains.read(config));
    assertEquals(List.of(), ConfiguredChains.errors(config));
  }

  @ParameterizedTest
  @MethodSource("releasesWithAlgorand")
  void theConfigurationWithAnAlgorandRemoteIsReadInFull(Path release) throws IOException {
    NodeConfig config = config(release, "algorand-remote-node.toml");
    AlgorandChainFile other = AlgorandSample.chain();
    NodeConfig.Remote remote = config.remotes().getFirst();
    assertEquals(other.id(), remote.id());
    assertEquals(other.inbox(), remote.inbox());
    assertEquals(List.of(chain(2), other), ConfiguredChains.read(config));
    assertEquals(List.of(), ConfiguredChains.errors(config));
  }

  @Test
  void listedRoutesAndGasPoolsAreReadInFullAndCanBeUnlisted() throws IOException {
    Path file = file(Files.readString(RELEASE_050.resolve("chain-7.toml")));
    assertEquals(chain(7).with(ListingSample.LISTED), ChainFile.read(file));
    new ListingFile(file).write(ListedApplications.NONE);
    assertEquals(chain(7), ChainFile.read(file));
  }

  @Test
  void aCopiedChainFileIsRecognizedByItsRecordedFingerprints() throws IOException {
    for (String name : List.of("chain-5.toml", "chain-5.rpc", ".chain-5.toml.copied")) {
      Files.copy(RELEASE_050.resolve("copied").resolve(name), folder.resolve(name));
    }
    assertEquals(
        List.of(folder.resolve("chain-5.toml"), folder.resolve("chain-5.rpc")),
        new CopiedChainFile(folder, ChainSettingsSample.chain().id()).deleteIfUnused());
  }

  @Test
  void anAuthorizationKeepsItsSignature() throws IOException {
    assertEquals(
        ListingSample.authorization(),
        Authorization.read(RELEASE_050.resolve("authorization.json")));
  }

  @Test
  void versionOneMayBeStated() throws IOException {
    assertEquals(chain(1), ChainFile.read(file("version = 1\n" + chain(1).toToml())));
    assertEquals(Optional.of(ledger()), LedgerFile.read(file("version = 1\n" + ledger().toToml())));
    assertThrows(
        IOException.class, () -> ChainFile.read(file("version = 0\n" + chain(1).toToml())));
  }

  @Test
  void aNewerFileIsRefusedForItsVersionAlone() throws IOException {
    Path newer = file("version = 2\nvalidators = 1\nfuture = 1\n");
    for (IOException refusal :
        List.of(
            assertThrows(IOException.class, () -> ChainFile.read(newer)),
            assertThrows(IOException.class, () -> LedgerFile.read(newer)))) {
      String message = refusal.getMessage();
      assertTrue(message.contains("newer version") && !message.contains("future"), message);
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theEvmNodeConfigurationIsReadInFull(Path release) throws IOException {
    NodeConfig config = config(release, "node.toml");
    ChainFile own = chain(1);
    ChainFile other = chain(2);
    EvmChain read = EvmChain.of(config.chain()).orElseThrow();
    assertEquals(
        own,
        new ChainFile(
            config.chain().id(),
            read.rpcUrls().getFirst(),
            read.outbox(),
            read.inbox(),
            read.registry(),
            read.bridge().orElseThrow(),
            read.deploymentBlock(),
            own.tokens()));
    assertEquals(
        List.of(
            new NodeConfig.Remote(
                other.id(),
                other.inbox(),
                Optional.of(other.bridge()),
                List.of(),
                Optional.of(
                    new NodeConfig.RemoteRegistry(other.registry(), List.of(other.rpc()))))),
        config.remotes());
    assertEquals(
        new NodeConfig.Net(Optional.of(endpoint(7001)), "127.0.0.1", 7001, Protection.SIGNED),
        config.net());
    assertEquals(8001, config.api().port());
    assertEquals(
        List.of(release.resolve("chain-1.toml"), release.resolve("chain-2.toml")),
        config.api().chainFiles());
    assertEquals(List.of(), ConfiguredChains.errors(config));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theLedgerNodeConfigurationIsReadInFull(Path release) throws IOException {
    NodeConfig config = config(release, "ledger-node.toml");
    assertEquals(
        new LedgerChain(URI.create("file:/var/lib/mallard/ledger")), config.chain().familyConfig());
    assertEquals(
        List.of(
            new NodeConfig.Remote(
                ledger().id(),
                ledger().id().asAddress(),
                Optional.empty(),
                ledger().contacts(),
                Optional.empty())),
        config.remotes());
    assertEquals(
        new NodeConfig.Net(Optional.of(endpoint(7004)), "127.0.0.1", 7004, Protection.PLAIN),
        config.net());
    assertEquals(100, config.chain().pollMillis());
    assertEquals(64, config.delivery().retentionBundles());
  }

  private NodeConfig config(Path release, String name) throws IOException {
    ConfigResult reading =
        ConfigFile.read(
            release.resolve(name),
            Map.of(),
            Map.of(
                "identity.keystore",
                file("").toString(),
                "identity.password-file",
                file("").toString()));
    ConfigResult.Valid valid =
        assertInstanceOf(ConfigResult.Valid.class, reading, reading::toString);
    assertEquals(List.of(), valid.warnings());
    assertEquals(release.resolve("data"), valid.config().dataFolder());
    return valid.config();
  }

  private Path file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "file", ".toml"), text);
  }

  private static List<String> settings(String toml) {
    return toml.lines().filter(line -> !line.startsWith("#")).toList();
  }
}
