package dev.mallard.chain.evm.internal.transactions;

import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Migrator;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * A call that changes a contract's state, as in {@code EncodedCall.toRegistry(address, registry ->
 * registry.resign(key))}. The generated wrapper checks the arguments' types and encodes them.
 *
 * <p>The wrapper of a payable function also takes a value in wei, which is not part of the call
 * data. The sender gives that value to its transaction.
 *
 * @param data the call data in hex
 */
public record EncodedCall(BridgeAddress contract, String data) {

  /**
   * Chooses a function of a contract's generated wrapper, and its arguments. Only a function that
   * changes state has this return type, so a view cannot be chosen by accident.
   */
  @FunctionalInterface
  public interface Selection<W> {
    RemoteFunctionCall<TransactionReceipt> of(W wrapper);
  }

  public static EncodedCall toOutbox(BridgeAddress contract, Selection<Outbox> function) {
    return encode(contract, BridgeAbi.OUTBOX, function);
  }

  public static EncodedCall toInbox(BridgeAddress contract, Selection<Inbox> function) {
    return encode(contract, BridgeAbi.INBOX, function);
  }

  public static EncodedCall toRegistry(BridgeAddress contract, Selection<StakeRegistry> function) {
    return encode(contract, BridgeAbi.REGISTRY, function);
  }

  /**
   * Encodes a call of a TokenBridge. It also encodes the functions that other contracts share with
   * a TokenBridge: the roles and pauses of the Outbox and the Inbox, the payouts of a token route,
   * and the arrival of a message.
   */
  public static EncodedCall toBridge(BridgeAddress contract, Selection<TokenBridge> function) {
    return encode(contract, BridgeAbi.BRIDGE, function);
  }

  public static EncodedCall toRoute(BridgeAddress contract, Selection<TokenRoute> function) {
    return encode(contract, BridgeAbi.ROUTE, function);
  }

  public static EncodedCall toGasPool(BridgeAddress contract, Selection<GasPool> function) {
    return encode(contract, BridgeAbi.GAS_POOL, function);
  }

  public static EncodedCall toGateway(BridgeAddress contract, Selection<Gateway> function) {
    return encode(contract, BridgeAbi.GATEWAY, function);
  }

  public static EncodedCall toCouncil(BridgeAddress contract, Selection<Council> function) {
    return encode(contract, BridgeAbi.COUNCIL, function);
  }

  public static EncodedCall toMigrator(BridgeAddress contract, Selection<Migrator> function) {
    return encode(contract, BridgeAbi.MIGRATOR, function);
  }

  /** Encodes a call of any ERC-20 token. */
  public static EncodedCall toToken(BridgeAddress contract, Selection<BridgedToken> function) {
    return encode(contract, BridgeAbi.TOKEN, function);
  }

  /**
   * Encodes a call of a stake adapter, a contract that reports the weights of a chain's own
   * validators to the StakeRegistry. It covers {@code QbftHeaderStake}, and the functions that all
   * adapters inherit.
   */
  public static EncodedCall toAdapter(BridgeAddress contract, Selection<QbftHeaderStake> function) {
    return encode(contract, BridgeAbi.HEADER_STAKE, function);
  }

  private static <W> EncodedCall encode(BridgeAddress contract, W wrapper, Selection<W> function) {
    return new EncodedCall(contract, function.of(wrapper).encodeFunctionCall());
  }

  /**
   * Returns the call data as bytes, for passing it to another contract, such as the Council, that
   * then makes this call.
   */
  public Bytes bytes() {
    return Bytes.fromHexString(data);
  }
}
