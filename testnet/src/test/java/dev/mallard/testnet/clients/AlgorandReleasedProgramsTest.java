package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualTokens.ETHER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.port.AlgorandDeployment;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.flow.audit.Audit;
import dev.mallard.testnet.harness.Result;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the commands on a bridge with the Algorand programs of release 0.3.0, and on its successor.
 */
@Tag("clients")
@SuppressWarnings("NullAway.Init")
final class AlgorandReleasedProgramsTest extends ManualBridgeTestBase {
  private static final String OUT = "transfer --from 4160 ";
  private static final String IN = "transfer --to 4160 ";
  private static final String OLD = "version 0.3.0";

  private ManualTokens tokens;
  private AlgorandWallet user;

  @Override
  Generation generation() {
    return Generation.V0_3_0;
  }

  @BeforeEach
  void registerTokens() throws IOException {
    algod.advanceTime(Duration.between(bridge.algorand.time(), Instant.now()).abs());
    tokens = new ManualTokens(bridge);
    user = tokens.fund(1);
  }

  @Test
  void holdersLeaveByReturningTheirTokensAndDepositingThemInTheSuccessor() throws IOException {
    transfer(bridge, OUT + "--amount 5", OLD);
    transfer(bridge, IN + "--amount 2", OLD);
    List<String> weaknesses = generation().weaknesses();
    cli.run("audit").succeeds(weaknesses.toArray(String[]::new));
    tokens.limitOnAlgorand(ETHER, true);
    cli.run("audit").succeeds("can be bypassed with these older contracts");
    tokens.limitOnAlgorand(ETHER, false);
    String checked = new AlgorandDeployment(bridge.algorand).check().toString();
    assertTrue(weaknesses.stream().allMatch(checked::contains), checked);
    cli.run("council call TokenBridge.prolongPause 31337 --at 4160" + cli.keyOptions(0))
        .fails("release 0.3.0, which cannot hold payouts");

    ManualBridge successor = deploySuccessor(Files.createDirectory(temp.resolve("new")));
    ManualTokens newTokens = new ManualTokens(successor);
    cli.run(
            "migrate --chain ./evm.toml --chain ./algorand.toml --successor ./new/evm.toml"
                + " --successor ./new/algorand.toml"
                + cli.keyOptions(1))
        .fails("only EVM chains");

    long before = user.spendable();
    transfer(bridge, IN + "--token ALGO --amount 5");
    assertEquals(before + 5_000_000, user.spendable());
    transfer(bridge, OUT + "--token " + tokens.wrappedEther + " --amount 2");
    assertEquals(List.of(BigInteger.ZERO, BigInteger.ZERO), wrappedSupplies(bridge));

    transfer(successor, OUT + "--amount 5").omits(OLD);
    transfer(successor, IN + "--amount 2");
    assertEquals(
        List.of(BigInteger.valueOf(5_000_000), BigInteger.valueOf(2_000_000_000_000_000_000L)),
        wrappedSupplies(successor));
    assertEquals(
        BigInteger.valueOf(200_000_000),
        algod.client().holding(user.address(), newTokens.wrappedEther).orElseThrow().amount());
    successor.cli.run("audit").succeeds().omits(OLD);
  }

  @Test
  void quotesBehindALargePayoutMatchEachGeneration() throws IOException {
    ManualBridge successor = deploySuccessor(Files.createDirectory(temp.resolve("new")));
    ManualTokens newTokens = new ManualTokens(successor);
    tokens.limitOnAlgorand(ETHER, true);
    newTokens.limitOnAlgorand(ETHER, true);

    assertWait(bridge, 10_801, 10_800, "3 hours");
    assertWait(bridge, 3_600, 14_400, "4 hours");
    assertWait(bridge, 10_799, 25_199, "7 hours");
    assertWait(successor, 10_801, 10_800, "3 hours");
    assertWait(successor, 3_600, 3_599, "60 minutes");
    assertWait(successor, 10_799, 21_600, "6 hours");
  }

  @Test
  void aRefusalIsExplainedByTheOldProgram() throws IOException {
    cli.run(OUT + "--amount 1 --deadline 999999999999" + cli.keyOptions(1))
        .fails("Outbox: the deadline is out of range");
  }

  /** Asserts the quoted and the actual wait of a transfer of the asset's smallest units. */
  private static void assertWait(ManualBridge via, long units, long seconds, String quoted)
      throws IOException {
    String amount = BigDecimal.valueOf(units, 8).toPlainString();
    transfer(via, IN + "--amount " + amount, "would wait there for " + quoted + ".");
    TokenReader reader = via.algorand.tokens();
    long readyAt = reader.payout(reader.payouts().getLast()).orElseThrow().readyAt();
    assertEquals(seconds, readyAt - via.algorand.time().getEpochSecond());
  }

  /** Sends and delivers a transfer, and returns the command's output. */
  private static Result transfer(ManualBridge via, String command, String... parts)
      throws IOException {
    Result output = via.cli.run(command + via.cli.keyOptions(1)).succeeds(parts);
    via.deliverToAlgorand();
    via.deliverToEvm();
    return output;
  }

  private static List<BigInteger> wrappedSupplies(ManualBridge of) throws IOException {
    AuditReport report =
        Audit.run(
            new AlgorandDeployment(of.algorand),
            new EvmDeployment(of.evm.chain()),
            Optional.empty());
    assertTrue(report.isOk(), report::toString);
    return report.tokens().stream().map(token -> token.wrapped().supply()).sorted().toList();
  }
}
