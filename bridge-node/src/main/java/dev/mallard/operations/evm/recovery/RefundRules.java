package dev.mallard.operations.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.RECORDED_TRANSFERS;

import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.guide.AnswerPayload;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Predicts which failure responses from one remote chain a TokenBridge would refund. */
public record RefundRules(DeployedChain source, RsmId remote) {
  /**
   * The number of leading bytes of a transfer's payload that a refund needs. The contracts ignore
   * the rest.
   */
  private static final int REFUND_BYTES = 100;

  /**
   * Decodes the token transfer that a failure response repeats. Returns empty if the TokenBridge
   * could never refund that payload.
   */
  public Optional<TokenTransfer> tokens(AnswerPayload answer) {
    Bytes echo = answer.echo();
    return TokenTransfer.read(echo.slice(0, Math.min(echo.size(), REFUND_BYTES)))
        .filter(transfer ->
            transfer.homeChain() == source.id().value() || transfer.homeChain() == remote.value());
  }

  /** Returns whether the TokenBridge refunds only the transfers that it has really sent. */
  public boolean checksTransfers() throws IOException {
    return source.version().has(RECORDED_TRANSFERS);
  }

  /**
   * Returns whether the TokenBridge has recorded the transfer that a response names. Always true
   * before version 2.1.
   */
  public boolean accepts(AnswerPayload answer) throws IOException {
    Hash32 refund =
        TokenAccounts.refundId(answer.index(), PayloadHash.KECCAK.digest(answer.echo()));
    return !checksTransfers()
        || source.read(source.bridgeReader().isSent(BigInteger.valueOf(remote.value()), refund));
  }
}
