package dev.mallard.operations.family.model.audit;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** An entry that moves tokens. */
public sealed interface TokenEntry {
  /** Returns the entry's index in its stream. */
  long index();

  /** Returns the entry hash that the accumulator covers ([OUT-1]). */
  Hash32 hash();

  /** An amount of a token, in the unit of its origin chain. A forged payload can name any chain. */
  record Amount(long originChain, BridgeAddress token, BigInteger units) {
    public static Optional<Amount> of(Bytes payload) {
      return TokenTransfer.read(payload)
          .map(sent -> new Amount(sent.homeChain(), sent.homeToken(), sent.amount()));
    }
  }

  /**
   * A transfer that the source's token bridge sent, with the {@linkplain TokenAccounts#refundId id}
   * of its refund.
   */
  record Transfer(long index, Hash32 hash, Hash32 refund, Amount amount) implements TokenEntry {}

  /** A receipt that causes the refund of a transfer that was sent in the opposite direction. */
  record Answer(long index, Hash32 hash, Hash32 refund, Amount amount, OutboxEntry whole)
      implements TokenEntry {}

  /**
   * A report that the source has cancelled a payout.
   *
   * @param cause the hash of the entry of the reverse stream that caused the payout
   */
  record Cancellation(long index, Hash32 hash, Hash32 cause) implements TokenEntry {}
}
