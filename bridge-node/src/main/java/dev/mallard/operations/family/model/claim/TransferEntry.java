package dev.mallard.operations.family.model.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The entry of a transfer that its source has really sent. The addresses are those in its payload.
 *
 * @param hash its entry's hash
 * @param payload empty if only the source's record of the transfer could be read
 */
public record TransferEntry(
    MessageId id, Hash32 hash, BridgeAddress refundTo, Optional<TokenTransfer> payload) {
  /** Decodes an entry, if its sender is the given TokenBridge. */
  public static Optional<TransferEntry> in(LoggedEntry logged, BridgeAddress bridge) {
    return TokenTransfer.read(logged.entry().payload())
        .filter(_ -> logged.entry().sender().equals(Bytes.wrap(bridge.toBytes())))
        .map(tokens ->
            new TransferEntry(logged.id(), logged.hash(), tokens.refundTo(), Optional.of(tokens)));
  }

  /** Returns the transferred token, or empty without the payload. */
  public Optional<TokenId> token() {
    return payload.map(sent -> new TokenId(new RsmId(sent.homeChain()), sent.homeToken()));
  }

  /**
   * Returns whether a payout has this transfer's token, amount and account. That account is the
   * refund address on the source, and the recipient on the destination.
   *
   * @param form the transfer's token on the payout's chain
   */
  public boolean matches(Payout payout, LocalToken form) {
    boolean isRefund = payout.chain().equals(id.stream().source());
    BigInteger amount = payout.amount().multiply(BigInteger.TEN.pow(form.droppedDecimals()));
    return payload.isPresent()
        && payout.recipient().equals(isRefund ? refundTo : payload.get().recipient())
        && payout.token().equals(form.address())
        && amount.equals(payload.get().amount());
  }
}
