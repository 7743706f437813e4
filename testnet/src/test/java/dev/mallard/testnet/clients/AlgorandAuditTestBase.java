package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualTokens.ALGO;
import static dev.mallard.testnet.clients.ManualTokens.ETHER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.AuditReport.InFlight;
import dev.mallard.operations.family.model.audit.AuditReport.Token;
import dev.mallard.operations.flow.audit.Audit;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

/**
 * A bridge on which one user holds both wrapped native tokens, audited through a {@link
 * PruningAlgod}.
 */
@SuppressWarnings("NullAway.Init")
abstract class AlgorandAuditTestBase extends ManualBridgeTestBase {
  static final String AUDIT = "audit ./proxy/algorand.toml ./evm.toml";
  static final BridgeAddress EVM_USER = Accounts.key(1).address();

  /** One ALGO, or 0.01 of the wrapped native token. */
  static final long UNIT = 1_000_000;

  ManualTokens tokens;
  AlgorandWallet user;
  @AutoClose PruningAlgod proxy;
  @AutoClose final Chains chains = new Chains(Access.COMMAND);

  @BeforeEach
  void deposit() throws IOException {
    tokens = new ManualTokens(bridge);
    user = tokens.fund(1);
    algod.fund(user.address(), 1_000 * UNIT);
    Unrecorded.run(
        user.group(bridge.apps, List.of(Transaction.optIn(user.signer(), tokens.wrappedEther))));
    proxy = new PruningAlgod(algod.http());
    proxied().write(Files.createDirectory(temp.resolve("proxy")).resolve("algorand.toml"));
    toEvm(ALGO, 300, Fate.ARRIVES);
    toAlgorand(ETHER, 300, Fate.ARRIVES);
    deliverAll();
  }

  enum Fate {
    ARRIVES,
    FAILS
  }

  MessageId toEvm(Origin token, long units, Fate fate) throws IOException {
    return tokens.sendToEvm(
        user,
        token.equals(ALGO) ? 0 : tokens.wrappedEther,
        units * UNIT,
        fate == Fate.ARRIVES ? EVM_USER : evmFile().bridge());
  }

  MessageId toAlgorand(Origin token, long units, Fate fate) throws IOException {
    return tokens.sendToAlgorand(
        1,
        onEvm(token),
        amount(token, units),
        fate == Fate.ARRIVES ? user.address() : tokens.reader.client().address());
  }

  BridgeAddress onEvm(Origin token) {
    return token.equals(ALGO) ? tokens.wrappedAlgo : BridgeAddress.ZERO;
  }

  /** Converts to the unit of the token's origin chain. */
  static BigInteger amount(Origin token, long units) {
    return BigInteger.valueOf(units * UNIT)
        .multiply(BigInteger.TEN.pow(token.chain().equals(ManualBridge.EVM) ? 10 : 0));
  }

  static OutboxEntry withAmount(OutboxEntry transfer, BigInteger amount) {
    Bytes payload = transfer.payload();
    return transfer.withPayload(
        Bytes.concatenate(
            payload.slice(0, 28),
            Bytes32.leftPad(Bytes.wrap(amount.toByteArray())),
            payload.slice(60)));
  }

  void deliverAll() throws IOException {
    bridge.deliverToAlgorand();
    bridge.deliverToEvm();
    bridge.deliverToAlgorand();
  }

  /** Has Algorand accept the EVM chain's new entries without executing them, and returns them. */
  List<OutboxEntry> acceptAll() throws IOException {
    List<OutboxEntry> entries =
        bridge.evm.sent().stream()
            .skip(bridge.source().count())
            .map(SentSearch.Sent::entry)
            .toList();
    for (OutboxEntry entry : entries) {
      bridge.accept(entry);
    }
    return entries;
  }

  void cancelOnAlgorand() throws IOException {
    for (BridgeAddress payout : tokens.reader.payouts()) {
      bridge.run(List.of(tokens.reader.client().cancel(bridge.admin, payout)));
    }
  }

  /** Makes the proxy hide all Algorand blocks so far, as an algod does that has pruned them. */
  void prune() throws IOException {
    algod.makeBlock();
    proxy.oldestBlock = algod.client().status().lastRound();
  }

  ChainFile evmFile() {
    return bridge.evm.chain().file();
  }

  ChainDescriptor proxied() {
    return bridge.algorand.file().withRpc(proxy.url());
  }

  AuditReport audit() throws IOException {
    return Audit.run(chains.open(proxied()), chains.open(evmFile()), Optional.empty());
  }

  AuditReport assertSolvent(String step) throws IOException {
    AuditReport report = audit();
    assertTrue(
        report.isOk(),
        () -> step + ": " + report.mismatches() + report.unverified() + report.tokens());
    return report;
  }

  void assertAfterPruning(Origin token, InFlight kind, long units) throws IOException {
    prune();
    assertInFlight(token, kind, units);
  }

  void assertInFlight(Origin token, InFlight kind, long units) throws IOException {
    AuditReport report = assertSolvent(kind.name());
    assertEquals(amount(token, units), row(report, token).inFlight(kind));
    assertEquals(amount(token, units), row(report, token).inFlightTotal());
    assertFalse(report.warnings().toString().contains("archival"), report.warnings()::toString);
  }

  static Token row(AuditReport report, Origin token) {
    return report.tokens().stream()
        .filter(row -> new Origin(row.origin().chain(), row.origin().address()).equals(token))
        .findFirst()
        .orElseThrow();
  }
}
