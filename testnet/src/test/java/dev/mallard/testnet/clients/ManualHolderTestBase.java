package dev.mallard.testnet.clients;

import static dev.mallard.stake.BridgeAddress.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

/**
 * Adds tokens and a holder to a {@link ManualBridge}. Another account pays for commands, so the
 * holder's balances show only payouts.
 */
@SuppressWarnings("NullAway.Init")
abstract class ManualHolderTestBase extends ManualBridgeTestBase {
  static final long ALGO = 1_000_000;
  static final BigInteger ETHER = BigInteger.TEN.pow(18);
  static final BridgeAddress EVM_HOLDER = Accounts.key(1).address();

  ManualTokens tokens;
  AlgorandWallet holder;
  AlgorandWallet payer;
  String asHolder;
  String asPayer;
  @AutoClose ManualNode node;

  @BeforeEach
  void addTokens() throws IOException {
    tokens = new ManualTokens(bridge);
    holder = tokens.fund(1);
    payer = tokens.fund(2);
    bridge
        .evm
        .chain()
        .chain()
        .node()
        .order("anvil_setBalance", Accounts.key(2).address().toHex(), "0x3635c9adc5dea00000");
    asHolder = cli.keyOptions(1);
    asPayer = cli.keyOptions(2);
    node = new ManualNode(bridge, UnaryOperator.identity());
  }

  String deliver(int exitCode, Object id, String... parts) throws IOException {
    return cli.run("deliver " + id + node.option() + asPayer).expect(exitCode, parts).text();
  }

  /**
   * Runs each {@code mallard deliver} command that appears in the output, and asserts that there is
   * at least one.
   */
  void deliverNext(String output) throws IOException {
    List<String> ids =
        Pattern.compile("mallard deliver (\\S+)")
            .matcher(output)
            .results()
            .map(match -> match.group(1))
            .toList();
    assertFalse(ids.isEmpty(), output);
    for (String id : ids) {
      deliver(0, id);
    }
  }

  String claim(MessageId id, String... parts) {
    return cli.run("claim " + id + asPayer).succeeds(parts).text();
  }

  void cancelOnAlgorand(MessageId id) {
    cli.run(
            "council call TokenBridge.cancel "
                + id
                + " --at 4160 --accept refund-lost"
                + bridge.asAdmin)
        .succeeds("done: cancel payout " + id);
  }

  /** Sends ether, which Algorand rejects unless the holder has opted in. */
  MessageId sendEther() throws IOException {
    return tokens.sendToAlgorand(1, ZERO, ETHER, holder.address());
  }

  /** Sends a transfer that the EVM chain rejects. */
  MessageId sendFailing(long asset) throws IOException {
    return tokens.sendToEvm(holder, asset, ALGO, bridge.evm.chain().file().bridge());
  }

  void optIn(AlgorandWallet account, long asset) throws IOException {
    Unrecorded.run(account.group(bridge.apps, List.of(Transaction.optIn(account.signer(), asset))));
  }

  BigInteger ether() throws IOException {
    return bridge.evm.chain().balance(ZERO, EVM_HOLDER);
  }

  long holding(AlgorandWallet account, long asset) throws IOException {
    return algod.client().holding(account.address(), asset).orElseThrow().amount().longValueExact();
  }

  /**
   * Delivers what is left, and asserts that nothing more can be claimed and no ALGO or ether is in
   * escrow.
   */
  void assertAllRefunded() throws IOException {
    bridge.deliverToEvm();
    bridge.deliverToAlgorand();
    cli.run("claim" + asHolder).succeeds("There is no open claim");
    cli.run("release --list").succeeds("No payout is waiting.");
    assertEquals(
        BigInteger.ZERO, bridge.evm.chain().balance(ZERO, bridge.evm.chain().file().bridge()));
    assertEquals(BigInteger.ZERO, tokens.reader.token(ManualTokens.ALGO).orElseThrow().required());
  }
}
