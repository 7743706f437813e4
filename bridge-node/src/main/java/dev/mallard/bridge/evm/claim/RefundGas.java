package dev.mallard.bridge.evm.claim;

import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.evm.client.Wallet.GasBound;
import dev.mallard.bridge.family.model.Step;
import dev.mallard.chain.MessageId;
import java.io.IOException;
import java.math.BigInteger;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.Contract;

/**
 * Whether the gas of a claim or a retry is limited. A refund calls the token or the refund address,
 * and the transfer's sender chooses both. Their code can therefore waste the payer's gas.
 */
enum RefundGas {
  /** For a message that the user has named, and for a claim that pays no refund. */
  UNLIMITED,

  /** For a refund that the command has found by itself. */
  LIMITED;

  /** The Inbox requires {@code RETRY_GAS}, which is 2,000,000, to be available in any case. */
  private static final long GAS_MAX = 3_000_000;

  /**
   * Sends the Inbox's call for the given message, and waits for its receipt.
   *
   * @throws Step.SkippedException if the call needs more gas than allowed
   */
  TransactionReceipt send(Wallet payer, Contract inbox, RemoteFunctionCall<?> call, MessageId id)
      throws IOException {
    return this == UNLIMITED
        ? payer.send(inbox, BigInteger.ZERO, call)
        : payer.sendBounded(inbox, call, new GasBound(GAS_MAX, "mallard claim " + id));
  }
}
