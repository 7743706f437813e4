package dev.mallard.testnet.commands.validator;

import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.contract.StakeStubs.CUSTOM;
import static dev.mallard.testnet.harness.contract.StakeStubs.STUB;
import static dev.mallard.testnet.harness.contract.StakeStubs.installSonic;
import static dev.mallard.testnet.harness.contract.StakeStubs.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.flow.connect.SetVerdict;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.contract.StubContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.Address;

/**
 * Tests what guards against an expired validator set that no administrator can replace: a longer
 * trusting period for permissioned chains, and the warnings of {@code connect} and {@code audit}.
 */
@Tag("system")
@Tag("EPOCH-5")
final class LostAdministratorTest {
  private static final String MONTH = "--trusting-days=30";
  private static final String LOCKED = "the escrow is locked forever";
  private static final String LONG_TRUST = "longer than the default";

  @TempDir private Path folder = Path.of("");
  @AutoClose private SetupChain chain;

  /** Starts a chain with an adapter that reports, as those for QBFT do, that nothing is staked. */
  @BeforeEach
  void start() throws IOException {
    chain = new SetupChain(folder, 31_491, 0);
    StubContract.install(chain.rpc, STUB)
        .answer("stakeOf", new Address(chain.admin().address()), COIN);
  }

  @Test
  void aLongerTrustingPeriodChangesNothingElse() throws Exception {
    mallard(chain.deployCommand(CUSTOM)).succeeds().omits("--trusting-days");
    assertEquals(seconds(Duration.ofHours(224)), chain.registry().tableSeconds().send());
    List<Object> usual = otherRulesAndFindings();
    assertFalse(DeploymentCheck.run(chain.deployed()).toString().contains(LONG_TRUST));
    chain.forgetDeployment();

    mallard(chain.deployCommand(CUSTOM, MONTH))
        .succeeds("the trusting period is 30 days", "also after they were voted out");
    assertEquals(seconds(Duration.ofDays(30)), chain.registry().tableSeconds().send());
    assertEquals(seconds(Duration.ofHours(32)), chain.registry().epochSecondsMax().send());
    assertEquals(usual, otherRulesAndFindings());

    mallard(chain.deployCommand(CUSTOM, MONTH)).succeeds();
    mallard(chain.deployCommand(CUSTOM)).succeeds();
    mallard(chain.deployCommand(CUSTOM, "--trusting-days=10"))
        .fails("deployed with another --trusting-days");
  }

  @Test
  void otherPeriodsAndOtherSourcesAreRefused() throws IOException {
    for (int days : List.of(-1, 0, 9, 31, Integer.MAX_VALUE)) {
      assertRefused(days + " is not between 10 and 30", CUSTOM, "--trusting-days=" + days);
    }
    assertRefused("requires --stake chain", MONTH);
    assertRefused("requires --stake chain", "--stake=staking-module", MONTH);
    assertRefused("not both", CUSTOM, MONTH, "--unbonding-days=45");
    installSonic(chain, Duration.ofDays(21));
    assertRefused("follows from the unbonding period", "--stake=chain", MONTH);
    mallard(chain.deployCommand("--stake=chain")).succeeds();
    mallard(chain.deployCommand("--stake=chain", MONTH))
        .prints("follows from the unbonding period");
  }

  @Test
  void connectAndAuditNameTheRiskUntilTheHandOver() throws Exception {
    try (SetupChain other = new SetupChain(folder, 31_492, 0)) {
      chain.deploy(2, CUSTOM, MONTH);
      other.deploy(2);
      String[] audit = {"audit", chain.path.toString(), other.path.toString()};
      String single = "a single account, " + chain.admin().address() + ", administers chain ";
      for (String output :
          List.of(connect(other, "--dry-run"), connect(other), mallard(audit).succeeds().text())) {
        assertContains(output, single + chain.id, single + other.id, LOCKED, LONG_TRUST);
        assertFalse(output.contains("would trust a forged"), output);
      }

      mallard(audit).succeeds("`mallard connect --hand-over`");

      String snapshot = other.snapshot();
      other.send(other.inbox(), other.inbox().setAdmin(BridgeAddress.ZERO.toHex()));
      mallard(audit).succeeds("chain 31492 has no administrator");
      other.revert(snapshot);

      for (String output :
          List.of(connect(other, "--hand-over"), mallard(audit).succeeds().text())) {
        assertFalse(output.contains(LOCKED), output);
      }

      chain.advanceTime(Duration.ofDays(28));
      other.advanceTime(Duration.ofDays(28));
      assertTrue(
          SetVerdict.areBothValid(
              new EvmDeployment(chain.deployed()), new EvmDeployment(other.deployed())));
    }
  }

  private String connect(SetupChain other, String... options) {
    String[] connect =
        words("connect", chain.path, other.path, "--key", chain.key, "--yes", options);
    return mallard(Choices.complete(connect)).succeeds().text();
  }

  private List<Object> otherRulesAndFindings() throws Exception {
    return List.of(
        chain.registry().epochSecondsMin().send(),
        chain.registry().epochSecondsMax().send(),
        chain.registry().evidenceSeconds().send(),
        DeploymentCheck.run(chain.deployed()).stream()
            .map(Finding::detail)
            .filter(detail -> !detail.contains(LONG_TRUST))
            .toList());
  }

  private void assertRefused(String reason, String... options) {
    mallard(chain.deployCommand(options)).expect(2, reason);
    assertFalse(Files.exists(chain.path));
  }
}
