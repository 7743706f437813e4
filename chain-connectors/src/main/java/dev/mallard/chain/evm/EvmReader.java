package dev.mallard.chain.evm;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.evm.internal.rpc.BatchingWeb3jService;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.EndpointWeb3jService;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.RetryingWeb3jService;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcObject;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import dev.mallard.chain.evm.internal.rpc.TransactionReader;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.Web3j;

/**
 * Reads headers, logs, transactions and receipts from one chain node, with the parsers that a
 * bridge node uses. The message of each exception names the endpoint. Thread-safe.
 */
public final class EvmReader {
  private final RpcEndpoint endpoint;
  private final EndpointWeb3jService service;
  private final boolean repeatsLogQueries;

  /** Parses a response. */
  @FunctionalInterface
  private interface Parser<T> {
    T parse(RpcResponse response) throws EndpointFaultException;
  }

  /** Creates a reader that repeats a request whose response is an error, empty or stale. */
  EvmReader(RpcEndpoint endpoint) {
    this.endpoint = endpoint;
    this.service = new RetryingWeb3jService(endpoint);
    this.repeatsLogQueries = true;
  }

  /**
   * Creates a reader that keeps the number of requests low. It sends most calls in batches through
   * {@code batched}. It repeats no log query, and no call whose result is empty except a call for a
   * receipt.
   */
  EvmReader(RpcEndpoint endpoint, RpcEndpoint batched) {
    this.endpoint = endpoint;
    this.service = new BatchingWeb3jService(batched);
    this.repeatsLogQueries = false;
  }

  /** Returns the number of the newest block. */
  public long blockNumber() throws IOException {
    return read(RpcCall.blockNumber(), BlockReader::number);
  }

  /** Returns the header of the newest block. */
  public BlockHead latest() throws IOException {
    return read(RpcCall.block("latest"), response -> BlockReader.head(response, "latest"));
  }

  /** Returns the header of a block, which must exist. */
  public BlockHead header(long number) throws IOException {
    return read(RpcCall.block(number), response -> BlockReader.head(response, number));
  }

  /** Returns the base fee of a block, which must exist, or zero if the chain has none. */
  public BigInteger baseFee(long number) throws IOException {
    return read(
        RpcCall.block(number),
        response -> {
          BlockHead _ = BlockReader.head(response, number);
          RpcObject block = response.object("block " + number);
          return block.has("baseFeePerGas")
              ? block.field("baseFeePerGas").asQuantity()
              : BigInteger.ZERO;
        });
  }

  /** Returns the header with a tag such as {@code finalized}, or empty if there is none. */
  public Optional<BlockHead> header(String tag) throws IOException {
    return read(
        RpcCall.block(tag),
        response -> {
          try {
            return Optional.of(BlockReader.head(response, tag));
          } catch (EndpointFaultException.BlockUnknown none) {
            return Optional.empty();
          }
        });
  }

  /**
   * Returns a search for logs.
   *
   * @param contracts empty for all contracts
   * @param topics the alternatives for each leading topic; an empty list matches any topic
   */
  public LogSearch logs(List<BridgeAddress> contracts, List<List<Hash32>> topics) {
    return new LogSearch(
        endpoint, new LogFilter(List.copyOf(contracts), List.copyOf(topics)), repeatsLogQueries);
  }

  /** Returns a transaction, or empty if the node does not know its hash. */
  public Optional<EvmTransaction> transaction(Hash32 hash) throws IOException {
    return read(
        TransactionReader.transactionCall(hash),
        response ->
            TransactionReader.isUnknown(response)
                ? Optional.empty()
                : Optional.of(TransactionReader.transaction(response, hash)));
  }

  /**
   * Returns the transaction that emitted a log, or empty if the node has pruned it. The transaction
   * is requested by its position in the block, because nodes drop old transactions from their index
   * of hashes. Some clients report wrong positions, so if that finds nothing, it is requested by
   * hash.
   */
  public Optional<EvmTransaction> transaction(Hash32 hash, Hash32 block, long position)
      throws IOException {
    Optional<EvmTransaction> found =
        read(
            TransactionReader.transactionCall(block, position),
            response ->
                TransactionReader.holds(response, hash)
                    ? Optional.of(TransactionReader.transaction(response, hash))
                    : Optional.empty());
    try {
      return found.isPresent() ? found : transaction(hash);
    } catch (IOException failure) {
      if (failure.getCause() instanceof EndpointFaultException.Pruned) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /** Returns a transaction's receipt, or empty if the node knows no block that includes it. */
  public Optional<EvmReceipt> receipt(Hash32 hash) throws IOException {
    try {
      // The receipt is requested directly, because the parser of batched calls skips a receipt's
      // logs.
      RpcResponse response = RpcRetry.send(endpoint, TransactionReader.receiptCall(hash));
      return response.value().isNull()
          ? Optional.empty()
          : Optional.of(TransactionReader.receipt(response, hash));
    } catch (EndpointFaultException fault) {
      throw endpoint.named(fault);
    }
  }

  /** Returns a web3j client for the generated contract wrappers. The caller must shut it down. */
  public Web3j web3j() {
    return Web3j.build(service);
  }

  private <T> T read(RpcCall call, Parser<T> parser) throws IOException {
    RpcResponse response = service.dispatch(call);
    try {
      return parser.parse(response);
    } catch (EndpointFaultException fault) {
      throw endpoint.named(fault);
    }
  }
}
