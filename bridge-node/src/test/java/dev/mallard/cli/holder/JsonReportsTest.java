package dev.mallard.cli.holder;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.model.RateLimit;
import dev.mallard.cli.audit.AuditJson;
import dev.mallard.cli.client.MessageLifecycle;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.api.json.WarningJson;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.CodeCheck;
import dev.mallard.operations.family.model.audit.Shortfall;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

/**
 * Tests the names and order of the fields in {@code --json} output, some of which come from records
 * of other packages.
 */
final class JsonReportsTest {
  private static final RsmId A = new RsmId(1);
  private static final RsmId B = new RsmId(2);
  private static final BridgeAddress ACCOUNT = BridgeAddress.fromHex("0x" + "ab".repeat(20));

  private static void assertJson(String expected, Object report) {
    String json = expected.replaceAll("\\s", "").replace('\'', '"').replace("@", ACCOUNT.toHex());
    assertEquals(json, Json.write(report));
  }

  @Test
  void anAuditReportHasTheExpectedFields() {
    AuditReport.Chain chain = auditedChain();
    AuditReport.Token token =
        new AuditReport.Token(
            "T",
            6,
            new AuditReport.Origin(
                A,
                ACCOUNT,
                Optional.empty(),
                TEN,
                ZERO,
                ONE,
                TWO,
                TEN,
                Optional.empty(),
                Optional.of(new RateLimit(TEN, ONE, TWO)),
                Optional.empty()),
            new AuditReport.Wrapped(
                B, Optional.of(ACCOUNT), Optional.empty(), TWO, Optional.empty()),
            Map.of(AuditReport.InFlight.REFUNDS, ONE));
    EscrowCover cover =
        new EscrowCover(
            A,
            B,
            List.of(new EscrowCover.Holding(ACCOUNT, "T", 6, TEN)),
            EscrowCover.Basis.STAKING_MODULE,
            Optional.of(ZERO),
            Optional.empty());
    List<StreamProgress> streams = List.of(new StreamProgress(A, B, 5, 4, 0, true, true));
    assertJson(
        """
        {'ok': false, 'mismatches': ['m'], 'unverified': [], 'warnings': [],
         'chains': [{'chain': 1, 'block': 7, 'blockAt': '1970-01-01T00:00:00Z',
           'contractsVersion': '2.0', 'epoch': 3, 'validators': 4, 'stake': '10', 'stakeFloor': '2',
           'roles': [{'contract': 'Inbox', 'admin': '@', 'isCouncil': true, 'guardian': '@'}],
           'code': [{'contract': 'Inbox', 'address': '@', 'status': 'released',
             'release': '0.2.0', 'evmVersion': 'prague'}],
           'notices': [],
           'validatorSource': {'source': 'sonic_sfc', 'coverage': 0.2000, 'trust': 'owner'}}],
         'streams': [{'source': 1, 'destination': 2, 'sent': 5, 'executed': 4, 'pending': 0,
           'isGenuine': true, 'isCompared': true}],
         'tokens': [{'symbol': 'T', 'decimals': 6,
           'origin': {'chain': 1, 'address': '@', 'escrow': '10', 'voidPayouts': '0', 'delayed': '1',
             'otherEscrow': '2', 'balance': '10',
             'limit': {'capacity': '10', 'perSecond': '1', 'room': '2'}},
           'wrapped': {'chain': 2, 'address': '@', 'supply': '2'},
           'inFlight': {'transfers': '0', 'refunds': '1', 'retries': '0', 'delayed': '0', 'claims': '0'},
           'difference': '7', 'shortfall': '3'}],
         'chainsWithoutNodeStatus': [2],
         'missingLimits': [{'symbol': 'T', 'origin': 1, 'address': '@', 'from': 1, 'to': 2}],
         'connections': [{'chain': 1, 'remote': 2,
           'escrow': [{'address': '@', 'symbol': 'T', 'decimals': 6, 'amount': '10'}],
           'basis': 'staking_module', 'slashableStake': '0'}],
         'shortfalls': [{'symbol': 'T', 'chain': 1, 'token': '@', 'amount': '2',
           'isAcknowledged': true, 'value': 'v'}],
         'forgeryLosses': [
           {'symbol': 'T', 'origin': 1, 'address': '@', 'from': 2, 'to': 1, 'basis': 'rate_limit',
            'escrow': '10', 'atOnce': '10', 'withinHour': '10', 'withinDay': '10'},
           {'symbol': 'T', 'origin': 1, 'address': '@', 'from': 1, 'to': 2, 'basis': 'no_limit',
            'escrow': '10', 'atOnce': '10', 'withinHour': '10', 'withinDay': '10'}]}
        """,
        AuditJson.of(
            new AuditReport(
                List.of(chain),
                streams,
                List.of(token),
                List.of(cover),
                List.of(new Shortfall("T", A, ACCOUNT, TWO, true, Optional.of("v"))),
                List.of(AuditCode.ESCROW_DEFICIT.error("m")),
                List.of(),
                List.of()),
            List.of(B)));
  }

  @Test
  void aTransferBeginsWithItsFeeIfItHasOne() {
    List<WarningJson> warnings = List.of(WarningJson.of(QuoteCode.PAUSED.error("t", "r")));
    assertJson(
        """
        {'chain': 1, 'fee': '10',
         'warnings': [{'code': 'paused', 'text': 't', 'remedy': 'r', 'isFatal': true, 'isAcceptable': false}],
         'calls': [], 'transfers': []}
        """,
        new TransferReport.Document(
            Optional.of(new TransferReport.Fee(A, TEN)),
            warnings,
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of()));
    assertJson(
        "{'warnings': [], 'calls': [], 'transfers': []}",
        new TransferReport.Document(
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of()));
  }

  @Test
  void aMessageReportInlinesTheFieldsFromTheNodes() {
    MessageLifecycle.Summary summary =
        new MessageLifecycle.Summary(
            "executed",
            "delivered",
            Optional.empty(),
            true,
            List.of(),
            Map.of("outcome", StringNode.valueOf("executed")),
            Optional.empty(),
            List.of());
    assertJson(
        """
        {'id': '1-2-7', 'known': true, 'state': 'executed', 'status': 'delivered',
         'settled': true, 'stages': [],
         'outcome': 'executed', 'waitsOn': [], 'gatewayError': 'e'}
        """,
        new MessageLookup.Document(
            "1-2-7",
            true,
            summary,
            new GatewayOutcome.Fields(Optional.empty(), Optional.of("e")),
            Settlement.NONE));
  }

  private static AuditReport.Chain auditedChain() {
    return new AuditReport.Chain(
        A,
        7,
        Instant.EPOCH,
        3,
        4,
        TEN,
        Optional.of(TWO),
        Optional.empty(),
        List.of(new AuditReport.Roles("Inbox", ACCOUNT, true, ACCOUNT, Optional.empty())),
        List.of(
            new CodeCheck(
                "Inbox",
                ACCOUNT,
                CodeCheck.Status.RELEASED,
                Optional.of("0.2.0"),
                Optional.of("prague"))),
        new Governance("2.0", List.of()),
        new AuditReport.ValidatorSource(
            new StakeCoverage(
                StakeSource.SONIC_SFC, Optional.of(new StakeCoverage.Amounts(TWO, TEN))),
            Optional.of("owner")),
        Optional.empty(),
        "ETH",
        "chain 1",
        "Chain 1");
  }
}
