package dev.mallard.testnet.commands.validator;

import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.contract.StakeStubs.CUSTOM;
import static dev.mallard.testnet.harness.contract.StakeStubs.STUB;
import static dev.mallard.testnet.harness.contract.StakeStubs.installSonic;
import static dev.mallard.testnet.harness.contract.StakeStubs.recordedBlocks;
import static dev.mallard.testnet.harness.contract.StakeStubs.seconds;
import static java.math.BigInteger.ONE;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.contract.StubContract;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.Address;

/** Tests the warnings and advice that commands give about a stake source and its options. */
@Tag("system")
@Tag("EPOCH-10")
final class StakeAdviceTest {
  @TempDir private Path folder = Path.of("");
  @AutoClose private SetupChain chain;

  @BeforeEach
  void start() throws IOException {
    chain = new SetupChain(folder, 31_481, 0);
  }

  @Test
  void deployWarnsOfAFloorAboveTheChainsStake() throws IOException {
    installSonic(chain, Duration.ofDays(21));
    Result above = dryRun("--stake=chain", "--stake-floor=101");
    assertAll(
        () ->
            above.prints(
                "--stake-floor of 101 native tokens is more than the chain's total weight of 100 native tokens"),
        () -> above.prints("an epoch needs a total weight of 101 native tokens;"),
        () -> above.prints("at least 1 native token each"));
    dryRun("--stake=chain", "--stake-floor=100").omits("is more than");
  }

  @Test
  void aRefusedJoinShowsTheStakeInTokens() throws IOException {
    installSonic(chain, Duration.ofDays(21));
    mallard(chain.deployCommand("--stake=chain")).succeeds();
    var registration =
        new Registration(chain.file().registry(), chain.admin(), chain.validator.address());
    Endpoint endpoint = Endpoint.parse("127.0.0.1:7000").orElseThrow();
    IOException refusal =
        assertThrows(
            IOException.class, () -> registration.planJoin(chain.validator, endpoint, COIN));
    assertContains(refusal.toString(), "a weight of 0 native tokens", "1 native token is needed");
  }

  @Test
  void deployWarnsOfImpossibleWeights() throws IOException {
    StubContract module = StubContract.install(chain.rpc, STUB);
    Address operator = new Address(chain.admin().address());
    module.answer("stakeOf", operator, ONE.shiftLeft(200));
    module.answer("totalStake", tokens(5));
    Result impossible = dryRun(CUSTOM);
    assertAll(
        () -> impossible.prints("the registry records at most 792281625.14"),
        () -> impossible.prints("more than its totalStake() of 5"));

    module.answer("stakeOf", operator, tokens(5));
    dryRun(CUSTOM).omits("records at most", "totalStake()");
  }

  @Test
  void usageErrorsNameTheRealProblem() throws IOException {
    StubContract module = StubContract.install(chain.rpc, STUB);
    module.answer("stakeOf", new Address(chain.admin().address()), COIN);
    String[] threeDays = chain.deployCommand(CUSTOM, "--unbonding-days=3");
    assertAll(
        () -> mallard(threeDays).prints("it has no unbonding period"),
        () ->
            mallard(chain.deployCommand("--stake=chian"))
                .prints("'chian' is not one of bonds, staking-module, chain"));
    dryRun("--stake=BONDS");
    mallard(chain.deployCommand("--stake=STAKING_MODULE")).fails("does not answer");

    module.answer("unbondingSeconds", seconds(Duration.ofDays(21)));
    mallard(threeDays).expect(2, "14 days are needed");
  }

  @Test
  void probeNamesTheFlagThatAShortUnbondingPeriodNeeds() throws IOException {
    StubContract constants = installSonic(chain, Duration.ofDays(14));
    mallard("probe", chain.deployCommand()[1]).succeeds("`deploy --stake chain` makes");
    constants.answer("withdrawalPeriodTime", seconds(Duration.ofDays(7)));
    mallard("probe", chain.deployCommand()[1])
        .succeeds("`deploy --stake chain --test-network` makes");
  }

  @Test
  void probeDoesNotRecommendHeadersOfOneProposer() throws Exception {
    JsonObject block = recordedBlocks().getJsonObject(0);
    URI anvil = URI.create(chain.deployCommand()[1].substring("--rpc=".length()));
    try (DialectProxy proxy = new DialectProxy(anvil)) {
      proxy.setRules(
          List.of(call ->
              call.is("eth_getBlockByNumber") ? JsonObject.of("result", block) : call.forward()));
      mallard("probe", "--rpc=" + proxy.url())
          .prints("`deploy --stake chain` would fail", "sticky proposer policy");
    }
  }

  @Test
  void warningsOfShortPeriodsNameTheFlag() throws IOException {
    installSonic(chain, Duration.ofDays(7));
    mallard(chain.deployCommand("--stake=chain", "--test-network", "--epoch-seconds=10"))
        .succeeds();
    String findings = DeploymentCheck.run(chain.deployed()).toString();
    String flag = " (for test networks only); `deploy` allows this only with --test-network";
    assertAll(
        () -> assertContains(findings, "under 14 days" + flag),
        () -> assertContains(findings, "wait only 10 s" + flag));
  }

  private Result dryRun(String... options) {
    return mallard(chain.deployCommand(words(options, "--dry-run"))).succeeds();
  }
}
