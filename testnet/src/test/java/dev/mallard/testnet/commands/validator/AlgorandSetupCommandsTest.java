package dev.mallard.testnet.commands.validator;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tomlj.Toml;
import org.tomlj.TomlTable;

/** Tests the parts of {@code init} and {@code validator} for Algorand that need no algod. */
final class AlgorandSetupCommandsTest {
  private static final String TOKEN = "a-secret-token";
  private static final URI RPC = URI.create("http://127.0.0.1:1");

  @TempDir private Path folder = Path.of("");
  private BridgeAddress key = BridgeAddress.ZERO;

  static AlgorandChainFile algorand(long id, URI rpc) {
    return new AlgorandChainFile(
        new RsmId(id), rpc, Bytes32.ZERO, BridgeApps.of(1001, 1003, 1002), 7, ChainListing.NONE);
  }

  @BeforeEach
  void writeFiles() throws IOException {
    algorand(4160, RPC).write(folder.resolve("a"));
    // This chain's id equals its Inbox's application id. Such equal values otherwise mark a chain
    // without contracts.
    algorand(1003, TokenUrl.with(RPC, TOKEN)).write(folder.resolve("b"));
    new ChainFile(
            new RsmId(1),
            RPC,
            new RsmId(5).asAddress(),
            new RsmId(6).asAddress(),
            new RsmId(7).asAddress(),
            new RsmId(8).asAddress(),
            1,
            List.of())
        .write(folder.resolve("evm"));
    Files.writeString(folder.resolve("token"), TOKEN + "\n");
    key =
        new NodeFolder(folder, new SecureRandom())
            .makeKey(SignatureSchemes.fastest(), 16)
            .address();
  }

  /** Splits a command, in which "@" stands for the test's folder. */
  private String[] words(String command) {
    return Stream.of(command.split(" "))
        .map(word -> word.replace("@", folder + "/"))
        .toArray(String[]::new);
  }

  private String[] init(String options) {
    return words("init --dir=@ --endpoint=127.0.0.1:7001 " + options);
  }

  private NodeConfig config() {
    ConfigResult read = ConfigFile.read(folder.resolve("node.toml"), Map.of(), Map.of());
    assertTrue(read instanceof ConfigResult.Valid, read::toString);
    return ((ConfigResult.Valid) read).config();
  }

  static void assertUsageError(String[] command, String message) {
    mallard(command).expect(2, message);
  }

  @Test
  void initConfiguresANodeBesideAlgorandWithRemotesOfBothFamilies() throws IOException {
    URI own = URI.create("http://127.0.0.1:2");
    String output =
        mallard(init("--chain=@a --remote=@evm --remote=@b --rpc-token-file=@token --rpc=" + own))
            .succeeds()
            .text();

    assertContains(output, BridgeKeyAccount.address(key).toString());
    assertEquals(
        List.of(algorand(4160, TokenUrl.with(own, TOKEN))), AlgorandChainFile.of(config().chain()));
    assertEquals(
        List.of("evm", "algorand"),
        config().remotes().stream().map(NodeConfig.Remote::family).toList());
    ChainDescriptor copy = ConfiguredChains.read(config()).getFirst();
    assertEquals(List.of(RPC, TokenUrl.with(own, TOKEN)), List.of(copy.publicRpc(), copy.rpc()));
    assertFalse((output + Files.readString(folder.resolve("chain-4160.toml"))).contains(TOKEN));
  }

  @Test
  void initShowsAMissingRemoteWithTheSameApplicationIdsButNotItsToken() {
    mallard(init("--chain=@evm --remote=@a --rpc=" + RPC)).succeeds();

    mallard(init("--chain=@evm --remote=@a --remote=@b"))
        .succeeds("To serve chain 1003", "token:TOKEN@")
        .omits("To serve chain 4160", TOKEN);
  }

  @Test
  void initRefusesAChainFileThatDiffersFromItsCopy() throws IOException {
    String chains = "--chain=@evm --remote=@a";
    mallard(init(chains + " --rpc=" + RPC)).succeeds();
    BridgeApps redeployed = BridgeApps.of(2001, 2003, 2002);
    Files.delete(folder.resolve("a"));
    new AlgorandChainFile(new RsmId(4160), RPC, Bytes32.ZERO, redeployed, 7, ChainListing.NONE)
        .write(folder.resolve("a"));

    mallard(init(chains + " --remote=@b")).fails("chain-4160.toml differs");
    assertFalse(Files.exists(folder.resolve("chain-1003.toml")));
  }

  @ParameterizedTest
  @CsvSource({"a, evm", "evm, a"})
  void initNeedsTheValidatorsOwnRpcsAndAQuorumOfThem(String local, String remote) {
    String chains = "--chain=@" + local + " --remote=@" + remote;
    String two = " --rpc=http://127.0.0.1:2 --rpc=http://127.0.0.1:3";
    for (String rpcs :
        List.of("", two, two + " --rpc-quorum=3", two + " --rpc-quorum=0", two + two)) {
      mallard(init(chains + rpcs)).expect(2);
      assertFalse(Files.exists(folder.resolve("node.toml")));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "a, evm, 3, '', 2",
    "evm, a, 3, '', 2",
    "evm, a, 4, '', 3",
    "evm, a, 2, --rpc-quorum=1, 1",
    "a, evm, 2, --rpc-quorum=2, 2"
  })
  void initWritesTheQuorum(String local, String remote, int count, String option, long quorum)
      throws IOException {
    List<String> urls =
        IntStream.range(2, 2 + count).mapToObj(port -> "http://127.0.0.1:" + port).toList();
    mallard(
            init(
                "--chain=@"
                    + local
                    + " --remote=@"
                    + remote
                    + " --rpc="
                    + String.join(" --rpc=", urls)
                    + " "
                    + option))
        .succeeds();

    NodeConfig _ = config();
    TomlTable chain = Toml.parse(folder.resolve("node.toml")).getTableOrEmpty("chain");
    assertEquals(
        urls, chain.getArrayOrEmpty(local.equals("a") ? "algod-urls" : "rpc-urls").toList());
    assertEquals(quorum, chain.get("rpc-quorum"));
  }

  @Test
  void initRefusesOtherRpcsThanThoseOfAnExistingFile() throws IOException {
    String chains = "--chain=@evm --remote=@a";
    String rpcs = " --rpc=http://127.0.0.1:2 --rpc=http://127.0.0.1:3 --rpc=http://127.0.0.1:4";
    mallard(init(chains + rpcs + " --rpc-quorum=1")).succeeds();
    String written = Files.readString(folder.resolve("node.toml"));

    mallard(init(chains)).succeeds();
    mallard(init(chains + rpcs + " --rpc-quorum=1")).succeeds();
    mallard(init(chains + rpcs)).fails();
    mallard(init(chains + " --rpc=http://127.0.0.1:5")).fails();
    assertEquals(written, Files.readString(folder.resolve("node.toml")));
  }

  @Test
  void onlyTheFirstRpcGetsTheToken() throws IOException {
    mallard(
            init(
                "--chain=@a --remote=@evm --rpc-token-file=@token --rpc-quorum=2 --rpc=http://127.0.0.1:2 --rpc=http://127.0.0.1:3"))
        .succeeds();

    assertEquals(
        List.of(
            TokenUrl.with(URI.create("http://127.0.0.1:2"), TOKEN).toString(),
            "http://127.0.0.1:3"),
        Toml.parse(folder.resolve("node.toml")).getArrayOrEmpty("chain.algod-urls").toList());
  }

  @Test
  void initRefusesATokenThatItCannotUse() {
    assertUsageError(init("--chain=@a --remote=@evm --rpc-token-file=@token"), "requires --rpc");
    assertUsageError(
        init("--chain=@evm --remote=@a --rpc-token-file=@token --rpc=" + RPC), "take no API token");
    assertFalse(Files.exists(folder.resolve("node.toml")));
  }

  @Test
  void operationsThatAlgorandLacksAreUsageErrors() {
    mallard(init("--chain=@a --remote=@b --rpc=" + RPC)).succeeds();
    Map.of(
            "rotate-key --new-key=@bridge-key.json",
            "the new key's node.toml and a new bond",
            "join --authorization=@token",
            "takes no authorizations",
            "join --unused-key",
            "omit the option",
            "fees --to-epoch=1",
            "keeps no fees by epoch")
        .forEach((command, error) ->
            assertUsageError(words("validator " + command + " --config=@node.toml"), error));
    assertUsageError(
        words(
            "validator authorize @a --key=@bridge-key.json --out=@out --owner="
                + BridgeKeyAccount.address(key)),
        "takes no authorizations");
  }
}
