package dev.mallard.testnet.clients;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.clients.BridgeSide.ADMIN;
import static dev.mallard.testnet.clients.BridgeSide.USER;
import static dev.mallard.testnet.clients.ClientNetwork.TOKEN;
import static dev.mallard.testnet.clients.ClientNetwork.VALIDATORS;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.clients.GoQuorumNetwork.ValidatorList;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.process.Parallel;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Bridges GoQuorum and Sonic with their own validators, and changes both sets under traffic. */
@Tag("clients")
final class GoQuorumSonicTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final int VOTED_OUT = 3;
  private static final String SHORT_TRUST = "the trusting period is only 112 hours";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path temp = Path.of("");

  @BeforeAll
  static void requireClients() {
    GoQuorumNetwork.requireClient();
    SonicNetwork.requireClient();
  }

  @Test
  void theBridgeFollowsBothChainsValidatorsAndLosesNothing() throws IOException {
    try (GoQuorumNetwork quorum =
            new GoQuorumNetwork(temp.resolve("goquorum"), ValidatorList.IN_HEADERS);
        SonicNetwork sonic = new SonicNetwork(temp.resolve("sonic"));
        BridgeSide quorumSide = new BridgeSide(quorum);
        BridgeSide sonicSide = new BridgeSide(sonic)) {
      setUp(quorumSide, sonicSide);
      try (DeployedChain onQuorum = quorumSide.open();
          DeployedChain onSonic = sonicSide.open()) {
        Direction toSonic = new Direction(quorumSide, onQuorum, sonicSide, onSonic);
        Direction toQuorum = new Direction(sonicSide, onSonic, quorumSide, onQuorum);
        toSonic.assertSet(1, List.of(1L, 1L, 1L, 1L));
        toQuorum.assertSet(1, List.of(5_000_000L, 5_000_000L, 5_000_000L, 5_000_000L));
        toSonic.sendThereAndBack();
        toQuorum.sendThereAndBack();
        List<BigInteger> sums = changeSetsUnderTraffic(quorum, sonic, toSonic, toQuorum);
        toSonic.assertSet(2, List.of(1L, 1L, 1L));
        toQuorum.assertSet(2, List.of(5_000_000L, 5_000_000L, 5_000_000L, 7_000_000L));
        checkAudit(quorumSide, sonicSide, sums);
        checkAdapterArguments(quorumSide, onQuorum);
        toSonic.awaitFullCoverage("qbft_headers");
        toQuorum.awaitFullCoverage("sonic_sfc");
        assertContains(sonicSide.checkLive(), SHORT_TRUST, "wait only 15 s");
        assertContains(quorumSide.checkLive(), "wait only 15 s");
      }
    }
  }

  private static void setUp(BridgeSide quorum, BridgeSide sonic) throws IOException {
    List<BridgeSide> sides = List.of(quorum, sonic);
    Parallel.forEach(sides, side -> side.network().start());
    assertContains(quorum.probe(), "validators in the QBFT validator list in the block headers");
    assertContains(sonic.probe(), "validators in Sonic's SFC contract");
    Parallel.forEach(sides, side -> side.deploy("--test-network", "--epoch-seconds=15"));
    Parallel.forEach(sides, side -> side.joinAll((side == quorum ? sonic : quorum).file()));
    assertContains(
        quorum.runAs(
            ADMIN, (Object[]) Choices.complete(words("connect", quorum.file(), sonic.file()))),
        "Chain 1337: the bridge's validators have 100",
        "Chain 4003: the bridge's validators have 100");
    quorum.acceptShortTrustingPeriod();
    quorum.startNodes();
    sonic.startNodes();
    waitForProcess(
        () -> "the nodes to be ready\n" + quorum.logTails() + sonic.logTails(),
        TIMEOUT,
        EXPENSIVE_POLL_INTERVAL,
        () ->
            VALIDATORS.stream()
                .allMatch(validator ->
                    sonic.api(validator).isReady() && quorum.api(validator).isReady()));
  }

  /** Returns the sum of the transfers to Sonic, and that of the transfers to GoQuorum. */
  private static List<BigInteger> changeSetsUnderTraffic(
      GoQuorumNetwork quorum, SonicNetwork sonic, Direction toSonic, Direction toQuorum)
      throws IOException {
    try (Traffic fromQuorum = new Traffic(toSonic.source(), toSonic.destination());
        Traffic fromSonic = new Traffic(toQuorum.source(), toQuorum.destination())) {
      toSonic.awaitFurtherTransfer(fromQuorum);
      toQuorum.awaitFurtherTransfer(fromSonic);
      quorum.voteOut(VOTED_OUT);
      sonic.delegate(1, tokens(2_000_000));
      Parallel.forEach(List.of(toSonic, toQuorum), Direction::awaitConsensusWeights);
      toSonic.awaitFurtherTransfer(fromQuorum);
      toQuorum.awaitFurtherTransfer(fromSonic);
      fromQuorum.stop();
      fromSonic.stop();
      toSonic.await(
          "every message and receipt to arrive",
          () -> toSonic.isSettled() && toQuorum.isSettled() && toSonic.isSettled());
      return List.of(fromQuorum.assertEachArrivedOnce(), fromSonic.assertEachArrivedOnce());
    }
  }

  private static void checkAudit(BridgeSide quorum, BridgeSide sonic, List<BigInteger> sums)
      throws IOException {
    String audit = quorum.run("audit", quorum.file(), sonic.file());
    assertContains(
        audit, "the QBFT validator list in the block headers", "Sonic's SFC contract", SHORT_TRUST);
    assertFalse(audit.contains("does not answer"), audit);
    assertFalse(audit.contains("could not check"), audit);
    JsonNode report =
        JsonMapper.shared().readTree(quorum.run("audit", quorum.file(), sonic.file(), "--json"));
    assertTrue(report.get("ok").asBoolean(), report::toString);
    List<String> sources = List.of("qbft_headers", "sonic_sfc");
    for (int i = 0; i < sources.size(); i++) {
      JsonNode source = report.at("/chains/" + i + "/validatorSource");
      assertEquals(sources.get(i), source.get("source").asString());
      assertEquals(
          0, BigDecimal.ONE.compareTo(source.get("coverage").asDecimal()), source::toString);
      // The user sent three tokens across and one back, before the traffic began.
      BigInteger expected = sums.get(i).add(tokens(2));
      JsonNode token = report.at("/tokens/" + i);
      assertEquals(expected, token.at("/origin/escrow").asBigInteger(), token::toString);
      assertEquals(expected, token.at("/wrapped/supply").asBigInteger(), token::toString);
    }
  }

  /**
   * Checks the constructor arguments that {@code mallard sources} writes for the stake adapter
   * {@code QbftHeaderStake}. The check is here because only a chain with QBFT headers can deploy
   * that adapter.
   */
  private void checkAdapterArguments(BridgeSide quorum, DeployedChain chain) throws IOException {
    quorum.run("sources", quorum.file(), "--out=" + temp);
    String adapter = callView(chain.registry().stakeModule());
    Path folder = temp.resolve(chain.id() + "/QbftHeaderStake-" + adapter);
    String hash =
        chain
            .chain()
            .events(adapter, QbftHeaderStake.LISTRECORDED_EVENT, List.of())
            .oldest()
            .orElseThrow()
            .getTransactionHash();
    assertEquals(
        chain.chain().web3j().ethGetTransactionByHash(hash).send().getResult().getInput(),
        "0x"
            + ContractBuild.identify(chain.chain().code(adapter), "QbftHeaderStake")
                .getFirst()
                .contract()
                .creation()
            + Files.readString(folder.resolve("constructor-arguments.txt")));
  }

  private static BigInteger tokens(long count) {
    return TOKEN.multiply(BigInteger.valueOf(count));
  }

  /** One direction of the bridge, with the nodes and the contracts at each end. */
  private record Direction(
      BridgeSide from, DeployedChain source, BridgeSide to, DeployedChain destination) {

    /** Sends three native tokens across with {@code mallard transfer}, and one of them back. */
    void sendThereAndBack() throws IOException {
      BridgeAddress wrapped =
          destination.wrapped(source.number(), BridgeAddress.ZERO).orElseThrow();
      BridgeAddress user = BridgeAddress.fromHex(Accounts.address(USER));
      BridgeAddress payee = BridgeAddress.fromHex("0x" + "be".repeat(20));
      transfer(from, to, "native", 3, user);
      assertEquals(tokens(3), destination.balance(wrapped, user));
      transfer(to, from, wrapped.toHex(), 1, payee);
      assertEquals(tokens(2), destination.balance(wrapped, user));
      assertEquals(tokens(1), source.balance(BridgeAddress.ZERO, payee));
    }

    private static void transfer(
        BridgeSide from, BridgeSide to, String token, int amount, BridgeAddress recipient)
        throws IOException {
      from.runAs(
          USER,
          "transfer",
          "--chain=" + from.file(),
          "--chain=" + to.file(),
          "--token=" + token,
          "--amount=" + amount,
          "--recipient=" + recipient.toHex(),
          "--wait",
          "--timeout=" + TIMEOUT.toSeconds());
    }

    /**
     * Asserts the source's epoch and its weights, in whole tokens and ascending. The source's
     * registry and the destination's Inbox must both give each key its validator's weight.
     */
    void assertSet(long epoch, List<Long> weights) throws IOException {
      Map<String, BigInteger> consensus = from.consensusWeights();
      assertEquals(
          weights.stream().map(GoQuorumSonicTest::tokens).toList(),
          consensus.values().stream().sorted().toList());
      assertEquals(BigInteger.valueOf(epoch), callView(source.registry().epoch()));
      assertEquals(
          consensus,
          callView(source.registry().table(BigInteger.valueOf(epoch))).component1().stream()
              .collect(Collectors.toMap(member -> member.bridgeKey, member -> member.stake)));
      assertEquals(consensus, weightsInInbox());
    }

    private Map<String, BigInteger> weightsInInbox() throws IOException {
      BigInteger epoch = callView(destination.inbox().stream(source.number())).component3();
      var table = callView(destination.inbox().stakeTable(source.number(), epoch));
      Map<String, BigInteger> weights = new HashMap<>();
      for (int i = 0; i < table.component1().size(); i++) {
        weights.put(table.component1().get(i), table.component2().get(i));
      }
      return weights;
    }

    void awaitConsensusWeights() {
      await(
          "chain " + destination.id() + " to learn the new validator set",
          () -> weightsInInbox().equals(from.consensusWeights()));
    }

    /** Waits until a transfer has arrived that was not yet sent when the wait began. */
    void awaitFurtherTransfer(Traffic traffic) {
      int index = traffic.sent() + 1;
      await("transfer " + index, () -> traffic.sent() > index && traffic.hasArrived(index));
    }

    /**
     * Waits until a node's status names the given source of stake, and reports that all of the
     * chain's stake runs a bridge node.
     */
    void awaitFullCoverage(String stakeSource) {
      await(
          "full coverage in the status of chain " + source.id(),
          () -> {
            JsonNode coverage = from.api(0).read("/v1/status").path("coverage");
            return coverage.path("source").asString("").equals(stakeSource)
                && coverage.path("share").asDouble(0) == 1;
          });
    }

    boolean isSettled() throws IOException {
      return new SentSearch(source, destination.number()).count()
          == destination.acceptedFrom(source);
    }

    void await(String description, Callable<Boolean> condition) {
      waitForProcess(
          () -> description + "\n" + from.logTails() + to.logTails(),
          TIMEOUT,
          Duration.ofSeconds(1),
          condition);
    }
  }
}
