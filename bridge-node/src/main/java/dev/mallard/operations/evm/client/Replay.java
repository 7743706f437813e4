package dev.mallard.operations.evm.client;

import dev.mallard.chain.evm.EvmTransaction;
import dev.mallard.chain.evm.TransactionTemplate;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.core.methods.response.EthCall;

/** Finds out why a mined transaction has reverted, which its receipt does not say. */
final class Replay {
  private Replay() {}

  /**
   * Replays a transaction as a call on the state after its block, and returns the error response;
   * empty if the call succeeds or the transaction is unknown.
   */
  static Optional<EthCall> failure(ChainClient chain, String hash) throws IOException {
    Optional<EvmTransaction> mined =
        chain.transaction(hash).filter(sent -> sent.block().isPresent());
    if (mined.isEmpty()) {
      return Optional.empty();
    }
    TransactionTemplate call = mined.get().call();
    Transaction again =
        new Transaction(
            mined.get().from().toHex(),
            null,
            null,
            BigInteger.valueOf(call.gas()),
            call.to().isEmpty() ? null : call.to(),
            call.value(),
            call.data());
    BigInteger block = BigInteger.valueOf(mined.get().block().orElseThrow());
    EthCall response = chain.web3j().ethCall(again, DefaultBlockParameter.valueOf(block)).send();
    return Optional.of(response).filter(EthCall::hasError);
  }
}
