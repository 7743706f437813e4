package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualTokens.ALGO;
import static dev.mallard.testnet.clients.ManualTokens.ETHER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.flow.audit.ForgeryLoss;
import java.io.IOException;
import java.math.BigInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests possible and acknowledged losses in audits of a bridge with Algorand. */
@Tag("clients")
final class AlgorandShortfallTest extends AlgorandAuditTestBase {
  private static final String ACKNOWLEDGED = AUDIT + " --acknowledge-shortfall ";

  @Test
  void lossesAreInTheUnitOfTheOriginChain() throws IOException {
    tokens.limitOnAlgorand(ALGO, false);
    cli.run(AUDIT)
        .succeeds("from chain 31337 could take 300 ALGO of the escrow", "`mallard watch`");
    tokens.limitOnAlgorand(ALGO, true);
    tokens.limitOnAlgorand(ETHER, true);
    AuditReport report = audit();
    assertEquals(
        BigInteger.valueOf(7_202),
        ForgeryLoss.of(row(report, ALGO), report.chains()).getFirst().withinHour());
    assertEquals(
        BigInteger.TEN.pow(10),
        ForgeryLoss.of(row(report, ETHER), report.chains()).getLast().atOnce());

    tokens.limitOnAlgorand(ETHER, false);
    toAlgorand(ETHER, 2, Fate.ARRIVES);
    OutboxEntry forged = withAmount(bridge.evm.sent().getLast().entry(), amount(ETHER, 9));
    bridge.accept(forged);
    bridge.execute(forged);
    cli.run(AUDIT).fails().omits("--acknowledge-shortfall");
    cli.run(ACKNOWLEDGED + "31337:native:" + amount(ETHER, 7))
        .fails("0.07 ETH is acknowledged", "did not match what chain 31337 sent");
  }

  @Test
  void anAcknowledgedClawbackPassesUntilTheNext() throws IOException {
    TestAsset asset = TestAsset.create(algod.client(), algod.newAccount(10 * UNIT), "GOLD");
    tokens.register(asset.id(), "GOLD");
    asset.give(user.signer(), 5 * UNIT);
    tokens.sendToEvm(user, asset.id(), 5 * UNIT, EVM_USER);
    deliverAll();
    asset.clawBack(tokens.reader.client().address(), 2 * UNIT);

    String command = ACKNOWLEDGED + audit().shortfalls().getFirst().value().orElseThrow();
    cli.run(command).succeeds("2 GOLD is acknowledged", "has clawed back");
    asset.clawBack(tokens.reader.client().address(), UNIT);
    cli.run(command).fails("a further 1 GOLD");
  }
}
