package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.TransactionReader;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Looks up whether a delivery's transactions are mined, pending in the transaction pool, or
 * unknown.
 */
public record TransactionLookup(RpcPool pool) {
  /**
   * The status of the transactions according to one endpoint.
   *
   * @param mined the mined transaction, if any; the successful one if several were mined under
   *     different nonces
   * @param isPooled whether a transaction is known but not yet mined; always false on chains that
   *     do not expose their pool
   */
  public record Status(Optional<SubmissionStatus.Mined> mined, boolean isPooled) {}

  /** Returns the status of a transaction, which counts as dropped if the endpoint lacks it. */
  SubmissionStatus statusOf(Submission.Sent sent) throws ChainUnavailableException {
    Status status = find(List.of(sent.transaction()));
    if (status.mined().isPresent()) {
      return status.mined().get();
    }
    return status.isPooled() ? new SubmissionStatus.Pending(sent) : new SubmissionStatus.Dropped();
  }

  /**
   * Requests only the receipt of a transaction whose logs were seen. Empty after a reorg, or if the
   * endpoint has not indexed it yet.
   */
  Optional<SubmissionStatus.Mined> receiptOfSeen(Hash32 hash) throws ChainUnavailableException {
    RpcPool.Reading<Optional<SubmissionStatus.Mined>> reading =
        endpoint -> {
          RpcResponse receipt =
              pool.tip().send(endpoint, List.of(TransactionReader.receiptCall(hash))).getFirst();
          return TransactionReader.isUnknown(receipt)
              ? Optional.empty()
              : Optional.of(TransactionReader.outcome(receipt, hash));
        };
    return pool.tip().readFresh(() -> pool.read("the status of a transaction", reading));
  }

  /** Returns whether a pool holds one of the transactions; true if the look-up fails. */
  boolean mayBePooled(List<Hash32> hashes) {
    try {
      return find(hashes).isPooled();
    } catch (ChainUnavailableException unknown) {
      return true;
    }
  }

  public Status find(List<Hash32> hashes) throws ChainUnavailableException {
    return pool.tip().readFresh(() -> findAtTip(hashes));
  }

  /** Looks up the transactions, and fails if no backend has the newest block seen so far. */
  Status findAtTip(List<Hash32> hashes) throws ChainUnavailableException {
    return pool.read("the status of a transaction", endpoint -> find(endpoint, hashes));
  }

  /**
   * Looks up the transactions on one endpoint. Receipts are requested only for mined transactions,
   * because some chain nodes take up to a minute to report that a receipt does not exist.
   */
  private Status find(RpcEndpoint endpoint, List<Hash32> hashes) throws EndpointFaultException {
    List<RpcResponse> known =
        pool.tip().send(endpoint, hashes.stream().map(TransactionReader::transactionCall).toList());
    List<Hash32> inBlocks = new ArrayList<>();
    boolean isPooled = false;
    for (int i = 0; i < hashes.size(); i++) {
      if (!TransactionReader.isUnknown(known.get(i))) {
        boolean isMined = TransactionReader.isMined(known.get(i));
        isPooled |= !isMined;
        if (isMined) {
          inBlocks.add(hashes.get(i));
        }
      }
    }
    return new Status(receipt(endpoint, inBlocks), isPooled);
  }

  private static Optional<SubmissionStatus.Mined> receipt(RpcEndpoint endpoint, List<Hash32> hashes)
      throws EndpointFaultException {
    if (hashes.isEmpty()) {
      return Optional.empty();
    }
    List<RpcResponse> receipts =
        endpoint.send(hashes.stream().map(TransactionReader::receiptCall).toList());
    Optional<SubmissionStatus.Mined> mined = Optional.empty();
    for (int i = 0; i < hashes.size(); i++) {
      SubmissionStatus.Mined found = TransactionReader.outcome(receipts.get(i), hashes.get(i));
      mined = mined.isEmpty() || found.success() ? Optional.of(found) : mined;
    }
    return mined;
  }
}
