package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.contracts.TokenRoute;
import dev.mallard.fixture.TestPorts;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.contract.IssuerTokens;
import dev.mallard.testnet.harness.contract.TestRoute;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Uint8;
import org.web3j.crypto.Keys;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Adds a third chain to a route, before and after all three are connected with each other. */
@Tag("system")
@Tag("daily")
final class RouteGrowthTest {
  private static final long A = 7_401;
  private static final long B = 7_402;
  private static final long C = 7_403;
  private static final BridgeAddress NATIVE = BridgeAddress.ZERO;
  private static final String GUARDIAN = "0x" + "61".repeat(20);
  private static final String VERIFIER = "0x" + "62".repeat(20);

  @Test
  void aLaterChainIsLinkedWithEachConnectedOne(@TempDir Path folder) throws IOException {
    try (ChainNetwork network = new ChainNetwork(folder)) {
      network.deployConnected(A, B);
      network.deploy(C);
      network.join(C, A);
      String token = IssuerTokens.erc7802(network.file(A), 18).address().toHex();
      String first =
          "route deploy --dir " + folder + " --limit 500 --lock " + A + "=" + token + " --new " + B;
      String roles = " --guardian " + GUARDIAN + " --verifier " + B + "=" + VERIFIER;
      network.asAdmin(first + roles).prints("The route is linked", "Its fingerprint is now");
      String third = "route deploy --dir " + folder + " --limit 400 --route BRG --new " + C + "=6";
      fail(folder, third).prints("verifier differs", "--verifier " + C + "=ADDRESS");
      fail(folder, third + " --verifier " + C + "=none")
          .prints("chain " + C + " is connected with none");
      network.connect(A, C);
      assertRolesAreInherited(network, folder, third);
      network.asAdmin(third).prints("chain " + B + " and chain " + C + " are not connected");
      assertEquals(List.of(2, 1, 1), linkCounts(folder));
      assertAllHaveTheRoles(status(folder));

      network.connect(B, C);
      mallard("route status", "--dir", folder).succeeds("connected, but not linked");
      network.asAdmin(third);
      assertEquals(List.of(2, 2, 2), linkCounts(folder));
      assertEachFileListsOneRoute(network);

      for (long chain : List.of(B, C)) {
        network.asAdmin(
            "gas-pool deploy --dir "
                + folder
                + " --from "
                + A
                + " --to "
                + chain
                + " --rate 1 --purchase-max 1 --daily-max 2 --fund 3");
      }
      ListedApplications listed = ChainFile.read(network.file(A)).applications();
      assertEquals(1, listed.gasPools().size());
      String other = Keys.toChecksumAddress(Accounts.address(1));
      network.asAdmin(
          "gas-pool sponsor " + other + " --allow-unverified --at " + C + " --dir " + folder);
      String sale =
          ("gas-pool deploy --from " + B + " --to " + A)
              + " --rate 1 --purchase-max 1 --daily-max 2 --fund 3";
      assertASaleNeedsEachLinkedChain(network, folder, sale);

      String opposite = sale + " --dir " + folder;
      mallard(opposite + " --yes --key " + folder.resolve("admin.json"))
          .fails("add --sponsor " + C);
      network.asAdmin(opposite + " --sponsor " + C + "=" + other);

      Path webRoot = Files.createDirectory(folder.resolve("www"));
      URI rpc = ChainFile.read(network.file(A)).rpc();
      Result published =
          network.asAdmin(
              "deploy",
              "--rpc",
              rpc,
              "--out",
              network.file(A),
              "--name",
              "First",
              "--publish",
              webRoot);
      published.prints("Its readers will trust them");
      assertEquals(listed, ChainFile.read(webRoot.resolve(A + ".toml")).applications());

      String sources =
          mallard(
                  "sources",
                  network.file(B),
                  "--out",
                  folder.resolve("sources").toString(),
                  "--json")
              .succeeds()
              .text();
      assertConstructorArguments(
          network.file(B), JsonMapper.shared().readTree(sources).get("sources"));
    }
  }

  @Test
  void anOpenTransfersTokensBackNoOtherSupply(@TempDir Path folder) throws IOException {
    try (ChainNetwork network = new ChainNetwork(folder)) {
      network.deployConnected(A, B);
      network.deploy(C);
      network.join(C, A);
      network.connect(A, C);
      String deploy = "route deploy --dir " + folder + " --limit 500 ";
      network.asAdmin(deploy + "--lock " + A + "=native --new " + B + " --name N --symbol RT");
      network.asAdmin(
          "transfer --dir " + folder + " --from " + A + " --to " + B + " --token RT --amount 4");
      IssuerTokens.Token minted = IssuerTokens.erc7802(network.file(C), 18);
      minted.mint(BridgeAddress.fromHex(GUARDIAN), Accounts.tokens(3));

      String third = deploy + "--route RT --mint " + C + "=" + minted.address().toHex();
      fail(folder, third).prints("in open transfers", "backs 3.");
      assertEquals(List.of(), ChainFile.read(network.file(C)).applications().routes());
    }
  }

  @Test
  void aChainThatIsGoneIsLeftBehindWithItsLossNamed(@TempDir Path folder) throws IOException {
    try (ChainNetwork network = new ChainNetwork(folder)) {
      network.deployConnected(A, B);
      network.deploy(C);
      network.join(C, A);
      network.connect(A, C);
      String ends = " --lock " + A + "=native --new " + B + " --new " + C;
      network.asAdmin("route deploy --dir " + folder + ends + " --limit 5 --name N --symbol RT");
      BridgeAddress route = ChainFile.read(network.file(A)).applications().routes().getFirst();
      URI closed = URI.create("http://127.0.0.1:" + TestPorts.free());
      ChainFile.read(network.file(C)).withRpc(closed).write(network.file(C));

      String replace = "route replace " + route.toHex() + " --at " + A + " --dir " + folder;
      fail(folder, replace).prints("lose their tokens", "--without " + C);
      network
          .asAdmin(replace + " --without " + C)
          .prints("tokens on chain " + C + ", or on their way");
      assertEquals(List.of(), ChainFile.read(network.file(C)).applications().routes());
      network.asAdmin("route deploy --route RT --dir " + folder);
      assertEquals(List.of(1, 1), linkCounts(folder));
    }
  }

  private static void assertRolesAreInherited(ChainNetwork network, Path folder, String addition)
      throws IOException {
    network.asAdmin("route roles --dir " + folder + " --verifier " + VERIFIER);
    network.rpc(A).order("anvil_setCode", GUARDIAN, "0x6000");
    fail(folder, addition).prints("is a contract on chain " + A + ", but not on chain " + C);
    network.rpc(A).order("anvil_setCode", GUARDIAN, "0x");
    network
        .asAdmin(addition.replace("--limit 400", "--limit 0") + " --fund " + C + "=1 --dry-run")
        .prints(
            "guardian " + GUARDIAN + ", verifier " + VERIFIER, "top up the verifier " + VERIFIER);
  }

  private static void assertASaleNeedsEachLinkedChain(
      ChainNetwork network, Path folder, String sale) {
    String withoutC = " --chain " + network.file(A) + " --chain " + network.file(B);
    String key = " --dry-run --key " + folder.resolve("admin.json");
    assertAll(
        () -> mallard(sale + withoutC + key).fails(),
        () -> mallard("gas-pool arrival-gas" + withoutC + key).fails());
    String caps = "gas-pool caps --at " + A + " --with " + C + withoutC;
    network.asAdmin(caps + " --purchase-max 0 --daily-max 0");
    mallard(sale + withoutC + key).succeeds();
    network.asAdmin(caps + " --purchase-max 1 --daily-max 2 --accept stream-unchecked");
  }

  @Test
  void listedContractsOfAnotherRouteOrIssuerAreNotLinked(@TempDir Path folder) throws IOException {
    try (ChainNetwork network = new ChainNetwork(folder)) {
      network.deployConnected(A, B, C);
      BridgeAddress token = IssuerTokens.erc7802(network.file(A), 18).address();
      try (TestRoute lock = TestRoute.deploy(network.file(A), RouteMode.LOCK, token, 18);
          TestRoute foreign = TestRoute.deploy(network.file(C), RouteMode.ERC7802, NATIVE, 18);
          TestRoute unfinished = TestRoute.deploy(network.file(A), RouteMode.LOCK, NATIVE, 18);
          TestRoute reserve = TestRoute.deploy(network.file(B), RouteMode.RESERVE, NATIVE, 18)) {
        lock.link(foreign, BigInteger.TEN, BigInteger.ONE);
        foreign.link(lock, BigInteger.TEN, BigInteger.ONE);
        String other = Accounts.address(1);
        foreign.send(BigInteger.ZERO, foreign.wrapper().setRoles(other, other, other));
        unfinished.link(reserve, BigInteger.TEN, BigInteger.ONE);

        String start = "route deploy --limit 500 --lock " + A + "=";
        String grow =
            (start + token.toHex() + " --new " + B + " --dry-run --key ")
                + (folder.resolve("admin.json") + " --chain " + network.file(A))
                + (" --chain " + network.file(B));
        String second = IssuerTokens.erc7802(network.file(A), 18).address().toHex();
        assertAll(
            () -> mallard(grow).fails("nothing was linked"),
            () -> mallard(grow + " --chain " + network.file(C)).fails("issuer on chain " + C),
            () -> {
              network.asAdmin(start + second + " --reserve " + B + "=1 --dir " + folder);
              assertEquals(List.of(), reserve.contract().linkedChains());
            });
      }
      assertALockMustBackTheSupplyOfItsRoute(network, folder);
    }
  }

  private static void assertALockMustBackTheSupplyOfItsRoute(ChainNetwork network, Path folder)
      throws IOException {
    IssuerTokens.Token minted = IssuerTokens.xErc20(network.file(B), 18);
    IssuerTokens.Token locked = IssuerTokens.xErc20(network.file(C), 18);
    minted.mint(BridgeAddress.fromHex(GUARDIAN), Accounts.tokens(3));
    String deploy = "route deploy --dir " + folder + " --limit 500 ";
    network.asAdmin(deploy + "--mint " + B + "=" + minted.address().toHex() + " --new " + A);
    fail(folder, deploy + "--route XT --lock " + C + "=" + locked.address().toHex())
        .prints(
            "the token on chain " + B + " already has a supply, of which no locked token backs 3.");
  }

  private static void assertEachFileListsOneRoute(ChainNetwork network) throws IOException {
    for (long chain : List.of(A, B, C)) {
      assertEquals(1, ChainFile.read(network.file(chain)).applications().routes().size());
    }
  }

  private static void assertAllHaveTheRoles(JsonNode status) {
    assertEquals(Collections.nCopies(3, GUARDIAN), status.findValuesAsString("guardian"));
    assertEquals(Collections.nCopies(3, VERIFIER), status.findValuesAsString("verifier"));
  }

  private static void assertConstructorArguments(Path file, JsonNode sources) throws IOException {
    Map<String, String> arguments = new HashMap<>();
    sources.forEach(one ->
        arguments.put(
            one.get("contractName").asString().replaceFirst(".*:", ""),
            one.get("constructorArguments").asString()));
    ChainFile chain = ChainFile.read(file);
    Address outbox = new Address(chain.outbox().toHex());
    Address owner = new Address(Accounts.address(0));
    BigInteger decimals = BigInteger.valueOf(18);
    var custody =
        new TokenRoute.Custody(BigInteger.ONE, BridgedChain.NATIVE, decimals, "Bridgeable", "BRG");
    assertEquals(
        FunctionEncoder.encodeConstructor(
            List.of(
                outbox,
                owner,
                new Address(GUARDIAN),
                new Address(VERIFIER),
                custody,
                Address.DEFAULT)),
        arguments.get("TokenRoute"));
    assertEquals(
        FunctionEncoder.encodeConstructor(
            List.of(new Utf8String("Bridgeable"), new Utf8String("BRG"), new Uint8(decimals))),
        arguments.get("RouteToken"));
    assertEquals(
        FunctionEncoder.encodeConstructor(List.of(outbox, owner)), arguments.get("GasPool"));
  }

  private static Result fail(Path folder, String line) {
    return mallard(line + " --yes --key " + folder.resolve("admin.json")).fails();
  }

  private static JsonNode status(Path folder) {
    return mallard("route status --json", "--dir", folder).succeeds().json();
  }

  private static List<Integer> linkCounts(Path folder) {
    return status(folder).findValues("links").stream().map(JsonNode::size).toList();
  }
}
