package dev.mallard.testnet.commands.transfer;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.contract.IssuerTokens;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Quotes the return of Circle's token to its origin chain, whose TokenBridge holds 10 of them. */
@Tag("system")
final class BridgePayoutQuoteTest {
  private static final long A = 7_471;
  private static final long B = 7_472;
  private static final BigInteger DOLLAR = TEN.pow(6);
  private static final BridgeAddress HOLDER = BridgeAddress.fromHex(Accounts.address(0));
  private static final BridgeAddress BLOCKED = BridgeAddress.fromHex(Accounts.address(1));

  @AutoClose private static ChainNetwork network;
  private static IssuerTokens.Token usdc;
  private static BridgeAddress wrapped;

  @BeforeAll
  static void deposit(@TempDir Path folder) throws IOException {
    network = new ChainNetwork(folder);
    network.deployConnected(A, B);
    usdc = IssuerTokens.fiatToken(network.file(A));
    usdc.mint(HOLDER, DOLLAR.multiply(TEN));
    usdc.setBlocked(BLOCKED, true);
    String token = usdc.address().toHex();
    String a = "--chain=" + network.file(A);
    String b = "--chain=" + network.file(B);
    network.asAdmin("token", "add", token, "--from", A, "--no-limit", a, b);
    network.asAdmin("transfer", "--token", token, "--from", A, "--amount", 10, a, b);
    try (DeployedChain origin = open(A);
        DeployedChain other = open(B)) {
      wrapped = other.wrapped(origin.number(), usdc.address()).orElseThrow();
      Wallet.open(origin.chain(), 0)
          .send(
              origin.bridge(),
              ZERO,
              origin.bridge().setLimit(token, other.number(), DOLLAR.shiftLeft(1), ONE));
    }
  }

  @Test
  void aBlockedRecipientIsRefusedEvenIfItsPayoutWouldWait() throws IOException {
    assertEquals(List.of(), codes(back(1, HOLDER)));
    assertEquals(List.of("limit"), codes(back(5, HOLDER)));
    assertEquals(List.of("recipient-not-allowed!"), codes(back(1, BLOCKED)));
    assertEquals(List.of("limit", "recipient-not-allowed!"), codes(back(5, BLOCKED)));
  }

  @Test
  void aTokenThatPaysNoAccountIsNotBlamedOnTheRecipient() throws IOException {
    BridgeAddress bridge = ChainFile.read(network.file(A)).bridge();
    usdc.setBlocked(bridge, true);
    try {
      assertEquals(List.of("token-refuses!"), codes(back(1, HOLDER)));
    } finally {
      usdc.setBlocked(bridge, false);
    }
  }

  @Test
  void anAmountAboveTheBookedEscrowMayStillBeSent() throws IOException {
    assertEquals(List.of("limit", "escrow-short"), codes(back(11, HOLDER)));
  }

  @Test
  void aSenderCanAddGasForTheTokenItself() throws IOException {
    assertEquals(List.of(), codes(withGas(back(1, HOLDER))));
    assertEquals(
        List.of("recipient-has-no-receiver!"),
        codes(back(1, HOLDER).withCall(50_000, Bytes.of(1))));
  }

  @Test
  void addedGasDoesNotTurnADelayIntoARefund() throws IOException {
    assertEquals(List.of("limit"), codes(withGas(back(5, HOLDER))));
    assertEquals(List.of("limit", "recipient-not-allowed!"), codes(withGas(back(5, BLOCKED))));
    assertEquals(List.of("recipient-not-allowed!"), codes(withGas(back(1, BridgeAddress.ZERO))));
  }

  @Test
  void addedGasDoesNotHideThatTheRecipientExistsOnlyOnTheSource() throws IOException {
    BridgeAddress safe = BridgeAddress.fromHex("0x" + "5a".repeat(20));
    network.rpc(B).order("anvil_setCode", safe.toHex(), "0x00");
    assertEquals(List.of("recipient-only-on-source!"), codes(withGas(back(1, safe))));
  }

  private static TransferRequest withGas(TransferRequest request) {
    return request.withCall(50_000, Bytes.EMPTY);
  }

  private static TransferRequest back(long dollars, BridgeAddress recipient) {
    return TransferRequest.of(
            new RsmId(B), new RsmId(A), wrapped, DOLLAR.multiply(BigInteger.valueOf(dollars)))
        .withRecipient(AccountAddress.of(recipient));
  }

  private static DeployedChain open(long chain) throws IOException {
    ChainFile file = ChainFile.read(network.file(chain));
    return new DeployedChain(file, ChainClient.connect(file));
  }

  /**
   * Returns the codes of a quote's warnings, each followed by "!" if it is fatal. Omits the warning
   * of overdue messages, which arises only because no node runs here.
   */
  private static List<String> codes(TransferRequest request) throws IOException {
    List<ChainFile> files =
        List.of(ChainFile.read(network.file(A)), ChainFile.read(network.file(B)));
    try (ChainGuide guide = ChainGuide.open(files)) {
      return guide.quote(request).warnings().stream()
          .filter(warning -> !warning.is(QuoteCode.OVERDUE))
          .map(warning -> warning.code() + (warning.fails() ? "!" : ""))
          .toList();
    }
  }
}
