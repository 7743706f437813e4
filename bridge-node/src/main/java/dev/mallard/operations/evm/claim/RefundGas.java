package dev.mallard.operations.evm.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.evm.client.GasEstimates;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.Wallet.GasBound;
import dev.mallard.operations.family.model.Step;
import java.io.IOException;
import java.math.BigInteger;
import java.util.OptionalLong;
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

  /** The Inbox requires this gas, its {@code RETRY_GAS}, to be available in any case. */
  private static final long RETRY_GAS = 2_000_000;

  /** The most gas beyond that, at Prague's costs. */
  private static final long FURTHER_GAS_MAX = 1_000_000;

  /** The gas of a claim or a retry beyond {@link #RETRY_GAS}, at Prague's costs. */
  private static final long FURTHER_GAS = 300_000;

  /** Returns the cost of {@link #send}. */
  Step.Cost cost(Wallet payer, Contract inbox, RemoteFunctionCall<?> call, MessageId id) {
    return () -> {
      GasEstimates gas = payer.gas();
      Step.Cost cost =
          this == UNLIMITED ? gas.call(inbox, call) : gas.bounded(inbox, call, bound(payer, id));
      OptionalLong simulated = cost.estimate();
      return simulated.isPresent()
          ? simulated
          : OptionalLong.of(RETRY_GAS + payer.chain().reprice(FURTHER_GAS));
    };
  }

  private static GasBound bound(Wallet payer, MessageId id) throws IOException {
    return new GasBound(RETRY_GAS + payer.chain().reprice(FURTHER_GAS_MAX), "mallard claim " + id);
  }

  /**
   * Sends the Inbox's call for the given message, and waits for its receipt.
   *
   * @throws Step.SkippedException if the call needs more gas than allowed
   */
  TransactionReceipt send(Wallet payer, Contract inbox, RemoteFunctionCall<?> call, MessageId id)
      throws IOException {
    return this == UNLIMITED
        ? payer.send(inbox, BigInteger.ZERO, call)
        : payer.sendBounded(inbox, call, bound(payer, id));
  }
}
