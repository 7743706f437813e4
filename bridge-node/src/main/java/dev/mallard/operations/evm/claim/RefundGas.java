package dev.mallard.operations.evm.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.client.EvmCall;
import dev.mallard.operations.evm.client.EvmCall.GasBound;
import dev.mallard.operations.evm.client.Wallet;
import java.io.IOException;
import java.util.OptionalLong;

/**
 * Whether the gas of a claim or a retry is limited. A refund calls the token or the refund address,
 * and the transfer's sender chooses both. Their code can therefore waste the payer's gas.
 */
enum RefundGas {
  /**
   * No gas bound. It applies to a message that the user has named, and to a claim that pays no
   * refund.
   */
  UNLIMITED,

  /** A gas bound, for a refund that the command has found without the user naming it. */
  LIMITED;

  /**
   * The gas that the Inbox requires to be available whenever a claim or retry calls an application,
   * however little is used. It equals the contract's {@code RETRY_GAS}.
   */
  private static final long RETRY_GAS = 2_000_000;

  /**
   * The most gas that a limited call may need beyond {@link #RETRY_GAS}, at the gas costs of the
   * Prague fork.
   */
  private static final long FURTHER_GAS_MAX = 1_000_000;

  /**
   * The gas beyond {@link #RETRY_GAS} that a plan assumes if the call cannot be simulated, at the
   * gas costs of the Prague fork.
   */
  private static final long FURTHER_GAS = 300_000;

  /**
   * Returns the Inbox's call for a message. Its step is skipped if it needs more gas than allowed.
   */
  EvmCall transaction(Wallet payer, EncodedCall call, MessageId id) throws IOException {
    EvmCall planned =
        this == UNLIMITED
            ? payer.transaction(call)
            : payer.boundedTransaction(call, bound(payer, id));
    return planned.costing(() -> {
      OptionalLong simulated = planned.cost().estimate();
      return simulated.isPresent()
          ? simulated
          : OptionalLong.of(RETRY_GAS + payer.chain().reprice(FURTHER_GAS));
    });
  }

  private static GasBound bound(Wallet payer, MessageId id) throws IOException {
    return new GasBound(RETRY_GAS + payer.chain().reprice(FURTHER_GAS_MAX), "mallard claim " + id);
  }
}
