package dev.mallard.chain.evm.internal.abi;

import dev.mallard.chain.TypedData;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Migrator;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.QbftContractStake;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.Locale;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.ReadonlyTransactionManager;
import org.web3j.tx.TransactionManager;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * The contract calls and event topics that the connector uses, taken from the generated wrappers
 * ([OUT-1], [DLV-1]).
 */
public final class BridgeAbi {
  @SuppressWarnings("NullAway") // Encoding a call needs no connection.
  private static final Web3j OFFLINE = null;

  private static final String WORD_PREFIX = "0x" + "0".repeat(48);
  private static final String ZERO_ADDRESS = BridgeAddress.ZERO.toHex();
  private static final TransactionManager NO_SENDER =
      new ReadonlyTransactionManager(OFFLINE, ZERO_ADDRESS);
  private static final DefaultGasProvider NO_GAS = new DefaultGasProvider();

  /** The topic of {@code Sent}, which the Outbox emits for each outgoing entry ([OUT-1]). */
  public static final Hash32 SENT = topic(Outbox.SENT_EVENT);

  /** The topic of {@code Delivered}, which the Inbox emits when it accepts entries ([DLV-1]). */
  public static final Hash32 DELIVERED = topic(Inbox.DELIVERED_EVENT);

  /** The topic of {@code EntryFailed}, which carries the reason why an entry failed. */
  public static final Hash32 ENTRY_FAILED = topic(Inbox.ENTRYFAILED_EVENT);

  /**
   * The topic of {@code Retried}, which the Inbox emits when a failed message is executed again.
   */
  public static final Hash32 RETRIED = topic(Inbox.RETRIED_EVENT);

  /**
   * The topic of {@code ReceiptReceived}, which carries the outcomes of entries that this chain
   * sent ([DLV-4]).
   */
  public static final Hash32 RECEIPT_RECEIVED = topic(Inbox.RECEIPTRECEIVED_EVENT);

  /**
   * The topic of {@code AnswerReceived}, which the Inbox emits when it reports a message's outcome
   * to the sender.
   */
  public static final Hash32 ANSWER_RECEIVED = topic(Inbox.ANSWERRECEIVED_EVENT);

  // These wrappers only encode calls. Responses are untrusted, so AbiReader decodes them.
  public static final Outbox OUTBOX = Outbox.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);
  public static final Inbox INBOX = Inbox.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);
  public static final StakeRegistry REGISTRY =
      StakeRegistry.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);

  public static final TokenBridge BRIDGE =
      TokenBridge.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);

  public static final TokenRoute ROUTE = TokenRoute.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);
  public static final GasPool GAS_POOL = GasPool.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);
  public static final Gateway GATEWAY = Gateway.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);
  public static final Council COUNCIL = Council.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);

  public static final Migrator MIGRATOR = Migrator.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);

  /** Encodes the calls of any ERC-20 token. */
  public static final BridgedToken TOKEN =
      BridgedToken.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);

  /**
   * Encodes the calls that all stake adapters inherit, and those of the adapter {@code
   * QbftContractStake}. A stake adapter reports the weights of a chain's own validators to the
   * StakeRegistry.
   */
  public static final QbftContractStake ADAPTER =
      QbftContractStake.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);

  /**
   * Encodes calls of the contract that learns a QBFT chain's validators from block headers, and
   * reports them to the StakeRegistry.
   */
  public static final QbftHeaderStake HEADER_STAKE =
      QbftHeaderStake.load(ZERO_ADDRESS, OFFLINE, NO_SENDER, NO_GAS);

  private BridgeAbi() {}

  /** Encodes a chain id as a log topic. */
  public static Hash32 topic(RsmId other) {
    return Hash32.of(TypedData.word(other.value()));
  }

  /** Encodes a number as a 32-byte word in hex. */
  public static String word(long number) {
    return WORD_PREFIX + HexFormat.of().toHexDigits(number);
  }

  /** Encodes a number as a log topic. */
  public static Hash32 topic(long number) {
    return Hash32.of(TypedData.word(number));
  }

  /** Returns the first topic of an event's logs. */
  public static Hash32 topic(Event event) {
    return Hash32.fromHex(EventEncoder.encode(event));
  }

  /** Converts a {@code long} to a number, treating its 64 bits as unsigned. */
  public static BigInteger unsigned(long value) {
    return new BigInteger(Long.toUnsignedString(value));
  }

  /** Converts a chain id to the type that the generated wrappers take. */
  public static BigInteger id(RsmId chain) {
    return unsigned(chain.value());
  }

  /**
   * Returns whether deployed code, given in hex, appears to implement the called function. It
   * searches for a {@code PUSH4} of the function's selector, which Solidity's dispatcher normally
   * contains. A selector that starts with a zero byte may be pushed with a shorter opcode, and is
   * then missed.
   */
  public static boolean hasFunction(String code, RemoteFunctionCall<?> call) {
    String push4 = "63";
    return code.toLowerCase(Locale.ROOT)
        .contains(push4 + call.encodeFunctionCall().substring(2, 10));
  }
}
