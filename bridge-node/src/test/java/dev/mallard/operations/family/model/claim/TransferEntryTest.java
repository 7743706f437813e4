package dev.mallard.operations.family.model.claim;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;

/** Compares payouts with a transfer of 5,000 units of chain 1's native token to chain 2. */
final class TransferEntryTest {
  private static final MessageId ID = MessageId.parse("1-2-7").orElseThrow();
  private static final BridgeAddress SENDER = BridgeAddress.fromHex("0x" + "11".repeat(20));
  private static final BridgeAddress RECIPIENT = BridgeAddress.fromHex("0x" + "22".repeat(20));
  private static final BridgeAddress TOKEN = BridgeAddress.fromHex("0x" + "33".repeat(20));
  private static final TransferEntry TRANSFER =
      new TransferEntry(
          ID,
          Hash32.ZERO,
          SENDER,
          TokenTransfer.read(
              Bytes.concatenate(
                  Bytes.ofUnsignedLong(1),
                  Bytes.wrap(BridgeAddress.ZERO.toBytes()),
                  Bytes32.leftPad(Bytes.ofUnsignedLong(5_000)),
                  Bytes.wrap(SENDER.toBytes()),
                  Bytes.wrap(RECIPIENT.toBytes()))));

  @Test
  void anArrivalNeedsTheRecipientTheTokenAndTheAmountInItsChainsUnit() {
    LocalToken form = form(TOKEN, 3);

    assertTrue(TRANSFER.matches(payout(2, TOKEN, 5, RECIPIENT), form));
    assertFalse(TRANSFER.matches(payout(2, TOKEN, 5_000, RECIPIENT), form));
    assertFalse(TRANSFER.matches(payout(2, BridgeAddress.ZERO, 5, RECIPIENT), form));
    assertFalse(TRANSFER.matches(payout(2, TOKEN, 5, SENDER), form));
  }

  @Test
  void aRefundNeedsTheRefundAddress() {
    LocalToken form = form(BridgeAddress.ZERO, 0);

    assertTrue(TRANSFER.matches(payout(1, BridgeAddress.ZERO, 5_000, SENDER), form));
    assertFalse(TRANSFER.matches(payout(1, BridgeAddress.ZERO, 5_000, RECIPIENT), form));
  }

  private static LocalToken form(BridgeAddress address, int droppedDecimals) {
    return new LocalToken(
        TRANSFER.token().orElseThrow(), address, TokenMetadata.UNKNOWN, droppedDecimals);
  }

  private static Payout payout(long chain, BridgeAddress token, long amount, BridgeAddress to) {
    return new Payout(
        new RsmId(chain),
        BigInteger.ONE,
        Optional.empty(),
        3 - chain,
        ID.index(),
        token,
        BigInteger.valueOf(amount),
        to,
        to.toHex(),
        Optional.empty(),
        Optional.empty(),
        Hash32.ZERO,
        Optional.empty());
  }
}
