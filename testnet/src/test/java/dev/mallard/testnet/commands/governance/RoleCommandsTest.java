package dev.mallard.testnet.commands.governance;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.port.EvmPlanner;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.contract.StubContract;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.abi.datatypes.Address;

/** Tests {@code mallard role} on anvil. */
@Tag("system")
@SuppressWarnings("NullAway.Init")
final class RoleCommandsTest {
  private static final BridgeAddress UNUSED = BridgeAddress.fromHex("0x" + "ab".repeat(20));
  private static final String CHECKSUMMED = Eip55.checksummed(UNUSED);
  private static final String FUNDED = Accounts.address(1);
  private static final String FORCE = " --allow-unverified";

  @TempDir private Path folder;
  @AutoClose private SetupChain chain;

  @BeforeEach
  void start() throws IOException {
    chain = new SetupChain(folder, 31_511, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2.0", "current"})
  void bothRolesChangeHands(String version) throws Exception {
    deploy(version);
    installSafe(2);
    mallard(set("admin " + CHECKSUMMED)).fails("first epoch");
    activate();

    mallard(set("guardian " + FUNDED + " --contract TokenBridge")).succeeds();
    assertEquals(FUNDED, chain.bridge().guardian().send());
    assertEquals(chain.admin().address(), chain.inbox().guardian().send());
    mallard(set("admin " + CHECKSUMMED + " --dry-run"))
        .succeeds("a 2-of-3 Safe owned by 0x", "remains the guardian", "Permanent: ");
    assertEquals(Set.of(chain.admin().address()), chain.deployed().admins());

    mallard(set("admin " + UNUSED.toHex()), "--json").succeeds().has("/isComplete=true");
    assertEquals(Set.of(UNUSED.toHex()), chain.deployed().admins());
    mallard(set("admin " + CHECKSUMMED)).succeeds("is " + CHECKSUMMED);
    mallard(set("guardian " + FUNDED)).fails("its administrator, the contract");
    mallard(show(), "--json")
        .succeeds()
        .has(
            "/roles/0/role='admin'",
            "/roles/0/account='" + CHECKSUMMED + "'",
            "/roles/1/contracts=['TokenBridge']",
            "/roles/2/contracts=['Inbox','Outbox']");
  }

  @Test
  void aDoubtfulAddressGetsNoRole() throws Exception {
    chain.deploy(2);
    activate();
    BigInteger nonce = chain.admin().nonce();
    assertUsageError("admin " + CHECKSUMMED.substring(0, 41) + "1" + FORCE, "mistyped");
    assertUsageError("admin " + BridgeAddress.ZERO.toHex() + FORCE, "zero address");
    assertUsageError("admin " + UNUSED.toHex() + FORCE, "checksum");
    assertUsageError("admin " + CHECKSUMMED + " --contract Inbox", "omit --contract");
    assertUsageError("owner " + CHECKSUMMED, "admin, guardian");
    Path second =
        Files.writeString(
            folder.resolve("second.toml"),
            chain.file().toToml().replace("id = " + chain.id, "id = 5"));
    assertUsageError("guardian " + FUNDED + " --chain " + second, "name one with --at");
    mallard(set("guardian " + UNUSED.toHex())).fails().omits(CHECKSUMMED);
    mallard(set("admin " + FUNDED)).fails("has sent no transaction");
    mallard(set("admin " + Eip55.checksummed(chain.file().inbox()) + FORCE))
        .fails("the bridge's own contracts");
    for (int threshold : List.of(0, 4)) {
      installSafe(threshold);
      mallard(set("admin " + CHECKSUMMED)).fails("not a Safe");
    }
    // Contracts that stop, revert, and hit an invalid opcode.
    for (String code : List.of("0x00", "0x60006000fd", "0xfe")) {
      chain.rpc.order("anvil_setCode", UNUSED.toHex(), code);
      mallard(set("admin " + CHECKSUMMED)).fails("not a Safe");
    }
    assertEquals(nonce, chain.admin().nonce());

    mallard(set("guardian " + CHECKSUMMED + FORCE)).succeeds("Warning: ");
    assertEquals(UNUSED.toHex(), chain.outbox().guardian().send());

    chain.send(chain.inbox(), chain.inbox().setAdmin(BridgeAddress.ZERO.toHex()));
    mallard(show()).succeeds("administrator (Inbox): none");
    mallard(set("guardian " + FUNDED)).fails("has no administrator");
  }

  @Test
  void aHandOverToACouncilThatCannotVoteIsNotFinished() throws Exception {
    deploy("1");
    activate();
    var deployed = chain.deployed();
    String council =
        deployed
            .chain()
            .deploy(
                chain.admin(),
                Council.BINARY,
                List.of(new Address(deployed.file().registry().toHex())));
    chain.send(chain.inbox(), chain.inbox().setAdmin(council));
    assertContains(
        assertThrows(IOException.class, () -> CouncilClient.handOver(chain.chainEnd()))
            .getMessage(),
        "cannot count votes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2.0", "current"})
  void aCouncilAppointsTheGuardianAndKeepsItsOwnRole(String version) throws Exception {
    deploy(version);
    activate();
    Unrecorded.run(CouncilClient.handOver(chain.chainEnd()).remaining());
    chain.setBalance(chain.validator.address().toHex(), Accounts.tokens(1));
    String validator = Accounts.keystore(folder, "validator", chain.validator);
    mallard(show()).succeeds("the validators' council");
    mallard(set("admin " + chain.admin().address(), validator)).fails("give its role away");

    mallard(set("guardian " + FUNDED, validator), "--json")
        .isUnfinished()
        .has("/isComplete=false", "/steps/2/proposal=3");
    chain.advanceTime(Duration.ofHours(26));
    mallard(set("guardian " + FUNDED), "--json").succeeds().has("/isComplete=true");
    for (var guarded : chain.deployed().guardedReaders().values()) {
      TokenBridge contract = chain.deployed().load(TokenBridge::load, guarded.contract());
      assertEquals(FUNDED, contract.guardian().send());
    }
  }

  @Test
  void aSplitHandOverFailsAndWhatRemainsIsNamed() throws Exception {
    chain.deploy(2);
    activate();
    chain.send(chain.bridge(), chain.bridge().setAdmin(FUNDED));
    mallard(set("admin " + CHECKSUMMED + FORCE))
        .fails("different administrators", "until it is funded", "can link the gateway");
    mallard(show()).succeeds("administrator (TokenBridge)", "administrator (Gateway)");
    assertEquals(Set.of(FUNDED, UNUSED.toHex()), chain.deployed().admins());
  }

  @Test
  void aRawCallVerifiesTheAddressToo() throws Exception {
    chain.deploy(2);
    String call = "council call --yes --chain " + chain.path + " --key " + chain.key + " Inbox.";
    for (String function : List.of("setGuardian ", "setAdmin ")) {
      String line = call + function + CHECKSUMMED;
      mallard(line).fails();
      mallard(line + " --allow-unverified").succeeds();
    }
    assertEquals(UNUSED.toHex(), chain.inbox().guardian().send());
    assertEquals(UNUSED.toHex(), chain.inbox().admin().send());
  }

  private void deploy(String version) throws Exception {
    if (version.equals("2.0")) {
      chain.beginVersion20(4);
    }
    chain.deploy(version.equals("1") ? 1 : 2);
  }

  private void activate() throws IOException {
    Planner admin = EvmPlanner.of(chain.chainEnd());
    Unrecorded.run(
        admin
            .beginFirstEpoch(admin.deployment().registry().candidates(Set.of(), Set.of()))
            .remaining());
  }

  /** Installs a stand-in for a Safe with three owners. */
  private void installSafe(int threshold) throws IOException {
    StubContract safe = StubContract.install(chain.rpc, UNUSED);
    safe.answer("getThreshold", BigInteger.valueOf(threshold));
    safe.answer(
        "getOwners",
        Stream.of(32, 3, 11, 12, 13).map(BigInteger::valueOf).toArray(BigInteger[]::new));
  }

  private String[] show() {
    return new String[] {"role", "show", "--chain=" + chain.path};
  }

  private String[] set(String arguments) {
    return set(arguments, chain.key);
  }

  private String[] set(String arguments, String key) {
    return ("role set " + arguments + " --yes --chain " + chain.path + " --key " + key)
        .split(" ", -1);
  }

  private void assertUsageError(String arguments, String reason) {
    mallard(set(arguments)).expect(2, reason);
  }
}
