package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.EvmReceipt;
import dev.mallard.chain.evm.EvmTransaction;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.web3j.utils.Numeric;

/**
 * Requests and parses transactions and receipts. It decodes only the fields that Mallard uses,
 * because clients differ in the others, above all for system transactions.
 */
public final class TransactionReader {
  /**
   * On OP Stack chains before the Jovian upgrade, the operator fee is a constant plus the gas used
   * times a scalar, divided by this number.
   */
  private static final BigInteger OPERATOR_FEE_DIVISOR = BigInteger.valueOf(1_000_000);

  /**
   * From OP Stack's Jovian upgrade on, the gas used times the operator fee's scalar is multiplied
   * by this number, and not divided.
   */
  private static final BigInteger OPERATOR_FEE_FACTOR = BigInteger.valueOf(100);

  private TransactionReader() {}

  /** Returns the call for a mined or pending transaction. */
  public static RpcCall transactionCall(Hash32 hash) {
    return new RpcCall("eth_getTransactionByHash", List.of(hash.toHex()));
  }

  /** Returns the call for the transaction at a position in a block. */
  public static RpcCall transactionCall(Hash32 block, long position) {
    return new RpcCall(
        "eth_getTransactionByBlockHashAndIndex",
        List.of(block.toHex(), RpcCall.quantity(position)));
  }

  /** Returns the call for a transaction's receipt. */
  public static RpcCall receiptCall(Hash32 hash) {
    return new RpcCall("eth_getTransactionReceipt", List.of(hash.toHex()));
  }

  /**
   * Returns whether the endpoint does not know the transaction. Until geth has indexed all old
   * blocks, it reports an unknown hash as an error.
   */
  public static boolean isUnknown(RpcResponse response) throws EndpointFaultException {
    return (response instanceof RpcResponse.Failure failure
            && failure.message().contains("indexing"))
        || response.value().isNull();
  }

  /** Returns whether the transaction in a response is in a block. */
  public static boolean isMined(RpcResponse transaction) throws EndpointFaultException {
    return transaction.object("a transaction").has("blockNumber");
  }

  /** Returns whether a response holds the transaction with the given hash. */
  public static boolean holds(RpcResponse response, Hash32 hash) throws EndpointFaultException {
    return response instanceof RpcResponse.Result result
        && result.value().isObject()
        && response.object("a transaction").hash("hash").equals(hash);
  }

  /** Parses a transaction, and fails unless it has the given hash. */
  public static EvmTransaction transaction(RpcResponse response, Hash32 hash)
      throws EndpointFaultException {
    EvmTransaction found = transaction(response.object("transaction " + hash));
    if (!found.hash().equals(hash)) {
      throw new EndpointFaultException.Suspect("returned another transaction than " + hash);
    }
    return found;
  }

  /** Downloads a whole block, and returns an account's transaction with the given nonce. */
  public static Optional<EvmTransaction> findIn(
      RpcEndpoint endpoint, long block, BridgeAddress account, long nonce)
      throws EndpointFaultException {
    RpcCall call = new RpcCall("eth_getBlockByNumber", List.of(RpcCall.quantity(block), true));
    for (RpcObject each :
        endpoint.send(call).object("block " + block).field("transactions").elements()) {
      if (each.has("from")
          && each.field("from").asAddress().equals(account)
          && quantity(each, "nonce").equals(Optional.of(BigInteger.valueOf(nonce)))) {
        return Optional.of(transaction(each));
      }
    }
    return Optional.empty();
  }

  /** Parses only the outcome in a receipt, and fails unless it is that of the given transaction. */
  public static SubmissionStatus.Mined outcome(RpcResponse response, Hash32 hash)
      throws EndpointFaultException {
    RpcObject receipt = response.object("a receipt");
    if (!receipt.hash("transactionHash").equals(hash)) {
      throw new EndpointFaultException.Suspect("returned the receipt of another transaction");
    }
    return new SubmissionStatus.Mined(
        hash,
        new BlockRef(receipt.number("blockNumber"), receipt.hash("blockHash")),
        receipt.number("status") == 1,
        receipt.number("gasUsed"));
  }

  /** Parses a receipt. It has no logs if the endpoint's {@link JsonRpcWire} skips them. */
  public static EvmReceipt receipt(RpcResponse response, Hash32 hash)
      throws EndpointFaultException {
    SubmissionStatus.Mined mined = outcome(response, hash);
    RpcObject receipt = response.object("a receipt");
    long gasUsed = mined.gasUsed();
    // The logs stay in the receipt's order and are not sorted by index, because the Filecoin client
    // Lotus has given two logs of one receipt the same index.
    List<LogRecord> logs =
        receipt.has("logs") ? LogRecord.readAll(receipt.field("logs")) : List.of();
    return new EvmReceipt(
        hash,
        mined.block(),
        mined.success(),
        gasUsed,
        quantity(receipt, "effectiveGasPrice"),
        quantity(receipt, "l1Fee").orElse(BigInteger.ZERO).add(operatorFee(receipt, gasUsed)),
        address(receipt, "contractAddress"),
        logs.stream().map(LogRecord::toWeb3j).toList());
  }

  /**
   * Returns the operator fee that an OP Stack chain has charged for a transaction, in wei; 0 on
   * other chains. Its formula changes with the Jovian upgrade, whose receipts are recognized by the
   * field {@code daFootprintGasScalar}.
   */
  private static BigInteger operatorFee(RpcObject receipt, long gasUsed)
      throws EndpointFaultException {
    BigInteger scaled =
        quantity(receipt, "operatorFeeScalar")
            .orElse(BigInteger.ZERO)
            .multiply(BigInteger.valueOf(gasUsed));
    return quantity(receipt, "operatorFeeConstant")
        .orElse(BigInteger.ZERO)
        .add(
            receipt.has("daFootprintGasScalar")
                ? scaled.multiply(OPERATOR_FEE_FACTOR)
                : scaled.divide(OPERATOR_FEE_DIVISOR));
  }

  private static EvmTransaction transaction(RpcObject sent) throws EndpointFaultException {
    return new EvmTransaction(
        sent.hash("hash"),
        sent.field("from").asAddress(),
        quantity(sent, "nonce"),
        new TransactionTemplate(
            address(sent, "to").map(BridgeAddress::toHex).orElse(""),
            sent.field("value").asQuantity(),
            Numeric.toHexString(sent.field("input").asData()),
            sent.number("gas")),
        quantity(sent, "gasPrice"),
        sent.has("blockNumber")
            ? OptionalLong.of(sent.number("blockNumber"))
            : OptionalLong.empty());
  }

  private static Optional<BigInteger> quantity(RpcObject object, String field)
      throws EndpointFaultException {
    return object.has(field) ? Optional.of(object.field(field).asQuantity()) : Optional.empty();
  }

  private static Optional<BridgeAddress> address(RpcObject object, String field)
      throws EndpointFaultException {
    boolean isAbsent =
        !object.has(field) || object.field(field).node().asString("").matches("(0x)?");
    return isAbsent ? Optional.empty() : Optional.of(object.field(field).asAddress());
  }
}
