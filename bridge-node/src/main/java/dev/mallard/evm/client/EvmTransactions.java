package dev.mallard.evm.client;

import dev.mallard.bridge.send.SignedTransaction;
import dev.mallard.bridge.send.TransactionPort;
import dev.mallard.bridge.send.TransactionRecord;
import dev.mallard.bridge.send.TransactionRecord.Status;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.NonceTakenException;
import dev.mallard.chain.evm.TransactionClient.Progress;
import dev.mallard.chain.evm.TransactionClient.Versions;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.methods.response.EthBlock;

/** Signs, sends and looks up a wallet's transactions. A recorded transaction keeps its nonce. */
record EvmTransactions(Wallet wallet, ChainClient chain)
    implements TransactionPort<TransactionTemplate> {
  @Override
  public TransactionPort.Sender sender() {
    return new TransactionPort.Sender(
        "eip155:" + chain.chainId(), wallet.address(), /* hasNonces= */ true);
  }

  @Override
  public SignedTransaction sign(TransactionTemplate unsigned) throws IOException {
    return encode(
        chain.transactions().sign(wallet.signer(), wallet.nonce().longValueExact(), unsigned));
  }

  @Override
  public Map<Long, String> checkpoints(SignedTransaction signed) {
    Map<Long, String> hashes = new HashMap<>();
    for (DefaultBlockParameter which : List.of(number(0), DefaultBlockParameterName.FINALIZED)) {
      header(which).ifPresent(block -> hashes.put(block.getNumber().longValue(), block.getHash()));
    }
    return hashes;
  }

  @Override
  public TransactionRecord send(
      TransactionRecord transaction, TransactionPort.Recorder replacements) throws IOException {
    Progress progress =
        switch (transaction.status()) {
          case SIGNED -> Progress.UNSENT;
          case POOLED -> Progress.POOLED;
          default -> Progress.IN_DOUBT;
        };
    chain.report("sending transaction " + transaction.id());
    try {
      return included(
          transaction,
          chain
              .transactions()
              .complete(
                  wallet.signer(),
                  decode(transaction.signed()),
                  progress,
                  next -> replace(next, replacements),
                  chain.receiptWait()));
    } catch (UncheckedIOException unrecorded) {
      throw new UnconfirmedException(transaction.id(), String.valueOf(unrecorded.getMessage()));
    } catch (UnconfirmedException pending) {
      throw pending;
    } catch (NonceTakenException taken) {
      throw new TransactionPort.Dropped(taken);
    } catch (IOException failure) {
      throw progress == Progress.UNSENT
          ? new TransactionPort.Dropped(failure)
          : new UnconfirmedException(transaction.id(), String.valueOf(failure.getMessage()));
    }
  }

  private void replace(Versions next, TransactionPort.Recorder replacements) {
    try {
      replacements.record(encode(next));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure.getMessage(), failure);
    }
    chain.report("sending transaction " + next.hashes().getLast().toHex());
  }

  @Override
  public TransactionRecord lookUp(TransactionRecord transaction) throws IOException {
    for (Map.Entry<Long, String> checkpoint : transaction.checkpoints().entrySet()) {
      if (header(number(checkpoint.getKey()))
          .filter(block -> !block.getHash().equals(checkpoint.getValue()))
          .isPresent()) {
        return transaction.with(Status.OTHER_CHAIN);
      }
    }
    Versions signed = decode(transaction.signed());
    // Read first, so that a transaction that is mined meanwhile does not look like another's.
    boolean isNonceUsed = chain.minedNonce(wallet.address()).longValueExact() > signed.nonce();
    SubmissionStatus status = chain.transactions().status(signed);
    if (status instanceof SubmissionStatus.Mined mined) {
      return included(transaction, mined);
    }
    if (chain.nonce(wallet.address()).longValueExact() < signed.nonce()) {
      return transaction.with(Status.UNKNOWN); // The node lacks even its predecessors.
    }
    if (!isNonceUsed) {
      return transaction.with(
          status instanceof SubmissionStatus.Pending ? Status.POOLED : Status.MISSING);
    }
    if (chain.transactions().isNonceTaken(wallet.signer().address(), signed)) {
      return transaction.with(Status.DROPPED);
    }
    // Nodes prune their index of old transactions, so a missing receipt proves nothing.
    return transaction.with(Status.UNKNOWN);
  }

  private TransactionRecord included(TransactionRecord transaction, SubmissionStatus.Mined mined) {
    wallet.advanceTo(BigInteger.valueOf(transaction.signed().slot() + 1));
    return transaction.with(
        mined.success() ? Status.EXECUTED : Status.REVERTED, mined.transaction().toHex());
  }

  private Optional<EthBlock.Block> header(DefaultBlockParameter which) {
    try {
      return Optional.ofNullable(chain.web3j().ethGetBlockByNumber(which, false).send().getBlock())
          .filter(block -> block.getHash() != null && block.getNumberRaw() != null);
    } catch (IOException notServed) {
      return Optional.empty();
    }
  }

  private static DefaultBlockParameter number(long block) {
    return DefaultBlockParameter.valueOf(BigInteger.valueOf(block));
  }

  private static SignedTransaction encode(Versions signed) {
    List<String> ids = signed.hashes().stream().map(Hash32::toHex).toList();
    TransactionTemplate call = signed.template();
    return new SignedTransaction(
        signed.nonce(),
        ids,
        ids.getLast(),
        Map.of(
            "to", call.to(),
            "value", call.value().toString(),
            "data", call.data(),
            "gas", Long.toString(call.gas()),
            "priorityFee", signed.priorityFee().toString(),
            "feePerGas", signed.feePerGas().toString()));
  }

  private static Versions decode(SignedTransaction signed) {
    return new Versions(
        signed.slot(),
        new TransactionTemplate(
            signed.get("to"),
            new BigInteger(signed.get("value")),
            signed.get("data"),
            Long.parseLong(signed.get("gas"))),
        signed.ids().stream().map(Hash32::fromHex).toList(),
        new BigInteger(signed.get("priorityFee")),
        new BigInteger(signed.get("feePerGas")));
  }
}
