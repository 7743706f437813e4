package dev.mallard.testnet.app;

import static dev.mallard.testnet.app.BareDeployment.COIN;
import static dev.mallard.testnet.app.StakeStubs.CUSTOM;
import static dev.mallard.testnet.app.StakeStubs.STUB;
import static dev.mallard.testnet.app.StakeStubs.coins;
import static dev.mallard.testnet.app.StakeStubs.installSonic;
import static dev.mallard.testnet.app.StakeStubs.recordedBlocks;
import static dev.mallard.testnet.app.StakeStubs.seconds;
import static dev.mallard.testnet.app.TestCli.assertContains;
import static java.math.BigInteger.ONE;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.bridge.evm.deploy.DeploymentCheck;
import dev.mallard.bridge.evm.validator.Registration;
import dev.mallard.stake.registry.Endpoint;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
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
  private SetupChain chain;

  @BeforeEach
  void start() throws IOException {
    chain = new SetupChain(folder, 31_481, 0);
  }

  @AfterEach
  void stop() {
    chain.close();
  }

  @Test
  void deployWarnsOfAFloorAboveTheChainsStake() throws IOException {
    installSonic(chain, Duration.ofDays(21));
    String above = dryRun("--stake=chain", "--stake-floor=101");
    assertAll(
        () ->
            assertContains(
                above,
                "--stake-floor of 101 native tokens is more than the chain's total weight of 100 native tokens"),
        () -> assertContains(above, "an epoch needs a total weight of 101 native tokens;"),
        () -> assertContains(above, "at least 1 native token each"));
    assertFalse(dryRun("--stake=chain", "--stake-floor=100").contains("is more than"));
  }

  @Test
  void aRefusedJoinShowsTheStakeInTokens() throws IOException {
    installSonic(chain, Duration.ofDays(21));
    TestCli.run(chain.deployCommand("--stake=chain"));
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
    module.answer("totalStake", coins(5));
    String impossible = dryRun(CUSTOM);
    assertAll(
        () -> assertContains(impossible, "the registry records at most 792281625.14"),
        () -> assertContains(impossible, "more than its totalStake() of 5"));

    module.answer("stakeOf", operator, coins(5));
    String possible = dryRun(CUSTOM);
    assertFalse(
        possible.contains("records at most") || possible.contains("totalStake()"), possible);
  }

  @Test
  void usageErrorsNameTheRealProblem() throws IOException {
    StubContract module = StubContract.install(chain.rpc, STUB);
    module.answer("stakeOf", new Address(chain.admin().address()), COIN);
    String[] threeDays = chain.deployCommand(CUSTOM, "--unbonding-days=3");
    assertAll(
        () -> assertContains(TestCli.output(threeDays), "it has no unbonding period"),
        () ->
            assertContains(
                TestCli.output(chain.deployCommand("--stake=chian")),
                "'chian' is not one of bonds, staking-module, chain"));
    dryRun("--stake=BONDS");
    assertContains(
        TestCli.runFailing(chain.deployCommand("--stake=STAKING_MODULE")), "does not answer");

    module.answer("unbondingSeconds", seconds(Duration.ofDays(21)));
    assertContains(TestCli.output(threeDays), "14 days are needed");
    assertEquals(2, TestCli.execute(threeDays));
  }

  @Test
  void probeNamesTheFlagThatAShortUnbondingPeriodNeeds() throws IOException {
    StubContract constants = installSonic(chain, Duration.ofDays(14));
    assertContains(TestCli.run("probe", chain.deployCommand()[1]), "`deploy --stake chain` makes");
    constants.answer("withdrawalPeriodTime", seconds(Duration.ofDays(7)));
    assertContains(
        TestCli.run("probe", chain.deployCommand()[1]),
        "`deploy --stake chain --test-network` makes");
  }

  @Test
  void probeDoesNotRecommendHeadersOfOneProposer() throws Exception {
    JsonObject block = recordedBlocks().getJsonObject(0);
    URI anvil = URI.create(chain.deployCommand()[1].substring("--rpc=".length()));
    try (DialectProxy proxy = new DialectProxy(anvil)) {
      proxy.setRules(
          List.of(call ->
              call.is("eth_getBlockByNumber") ? JsonObject.of("result", block) : call.forward()));
      String output = TestCli.output("probe", "--rpc=" + proxy.url());
      assertContains(output, "`deploy --stake chain` would fail", "sticky proposer policy");
    }
  }

  @Test
  void warningsOfShortPeriodsNameTheFlag() throws IOException {
    installSonic(chain, Duration.ofDays(7));
    TestCli.run(chain.deployCommand("--stake=chain", "--test-network", "--epoch-seconds=10"));
    String findings = DeploymentCheck.run(chain.deployed()).toString();
    String flag = " (for test networks only); `deploy` allows this only with --test-network";
    assertAll(
        () -> assertContains(findings, "under 14 days" + flag),
        () -> assertContains(findings, "wait only 10 s" + flag));
  }

  private String dryRun(String... options) {
    return TestCli.run(
        chain.deployCommand(
            Stream.concat(Stream.of(options), Stream.of("--dry-run")).toArray(String[]::new)));
  }
}
