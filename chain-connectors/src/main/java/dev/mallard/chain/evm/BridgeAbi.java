package dev.mallard.chain.evm;

import dev.mallard.chain.TypedData;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Locale;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.ReadonlyTransactionManager;
import org.web3j.tx.TransactionManager;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * The calls and events that the connector speaks, from the generated wrappers ([OUT-1], [DLV-1]).
 */
final class BridgeAbi {
  @SuppressWarnings("NullAway") // encoding needs no connection
  private static final Web3j OFFLINE = null;

  private static final String NOWHERE = BridgeAddress.ZERO.toHex();
  private static final TransactionManager NO_SENDER =
      new ReadonlyTransactionManager(OFFLINE, NOWHERE);
  private static final DefaultGasProvider NO_GAS = new DefaultGasProvider();

  /** {@code Sent}: an entry left this chain ([OUT-1]). */
  static final Hash32 SENT = topic(Outbox.SENT_EVENT);

  /** {@code Delivered}: entries were accepted here ([DLV-1]). */
  static final Hash32 DELIVERED = topic(Inbox.DELIVERED_EVENT);

  /** {@code EntryFailed}: why an entry failed. */
  static final Hash32 ENTRY_FAILED = topic(Inbox.ENTRYFAILED_EVENT);

  /** {@code Retried}: a message that had failed was run again. */
  static final Hash32 RETRIED = topic(Inbox.RETRIED_EVENT);

  /** {@code ReceiptReceived}: outcomes of entries of ours came back ([DLV-4]). */
  static final Hash32 RECEIPT_RECEIVED = topic(Inbox.RECEIPTRECEIVED_EVENT);

  /** {@code AnswerReceived}: the sender of an entry was told what became of it. */
  static final Hash32 ANSWER_RECEIVED = topic(Inbox.ANSWERRECEIVED_EVENT);

  // These only encode calls: responses are untrusted, and go through AbiReader.
  static final Outbox OUTBOX = Outbox.load(NOWHERE, OFFLINE, NO_SENDER, NO_GAS);
  static final Inbox INBOX = Inbox.load(NOWHERE, OFFLINE, NO_SENDER, NO_GAS);
  static final StakeRegistry REGISTRY = StakeRegistry.load(NOWHERE, OFFLINE, NO_SENDER, NO_GAS);

  private BridgeAbi() {}

  /** {@code stream(uint64)} of Outbox and Inbox alike; the answers differ. */
  static RemoteFunctionCall<?> stream(RsmId other) {
    return OUTBOX.stream(id(other));
  }

  /** The chain id as a topic. */
  static Hash32 topic(RsmId other) {
    return Hash32.of(TypedData.word(other.value()));
  }

  /** A number as a topic. */
  static String word(long number) {
    return String.format(Locale.ROOT, "0x%064x", number);
  }

  static Hash32 topic(Event event) {
    return Hash32.fromHex(EventEncoder.encode(event));
  }

  /** Reads an unsigned 64-bit value whose top bit may be set. */
  static BigInteger unsigned(long value) {
    return new BigInteger(Long.toUnsignedString(value));
  }

  /** A chain's id as the wrappers take it. */
  static BigInteger id(RsmId chain) {
    return unsigned(chain.value());
  }

  /** Whether deployed code, in hex, pushes a function's selector, as its dispatcher does. */
  static boolean dispatches(String code, RemoteFunctionCall<?> call) {
    String push4 = "63";
    return code.toLowerCase(Locale.ROOT)
        .contains(push4 + call.encodeFunctionCall().substring(2, 10));
  }
}
