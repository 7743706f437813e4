package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.INBOX;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcPool.Decoder;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.contracts.Inbox;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.crypto.Hash;

/**
 * The views and events of an Inbox. Times are in seconds. Some values come from the remote chain,
 * and a forged entry can set them to any 64 bits: an epoch, a validator set's expiry, and the index
 * of the message that an {@link Answer} refers to.
 */
public record InboxReader(BridgeAddress contract) implements GuardedReader {

  /** Decodes the result of {@link #stream}, for a caller that has cached the response. */
  public static final Decoder<InboxStream> STREAM =
      fields ->
          new InboxStream(
              new StreamPosition(fields.number(0), fields.hash(3)),
              fields.number(1),
              /* pending= */ 0,
              fields.unsigned(2, 64));

  public static final EventType<Delivered> DELIVERED =
      new EventType<>(Inbox.DELIVERED_EVENT, InboxReader::delivered);

  public static final EventType<Answer> ANSWER_RECEIVED =
      new EventType<>(Inbox.ANSWERRECEIVED_EVENT, InboxReader::answer);

  /** The event that an entry's execution failed. It decodes to the recipient's revert data. */
  public static final EventType<Bytes> ENTRY_FAILED =
      new EventType<>(Inbox.ENTRYFAILED_EVENT, log -> Bytes.wrap(log.data().dynamicBytes(0)));

  /**
   * The event of one step of a rewind, which sets the Inbox back to undo forged entries. It decodes
   * to the stream's entry count after that step.
   */
  public static final EventType<Long> UNWOUND =
      new EventType<>(Inbox.UNWOUND_EVENT, log -> log.data().number(0));

  /**
   * The state of a stream's rewind, which sets the Inbox back to its last genuine delivery after a
   * forgery.
   *
   * @param count the entry to which the stream is or was last rewound
   * @param replacements how often the source's validator set was replaced, including an unfinished
   *     rewind
   */
  public record Recovery(
      boolean isUnwinding, long count, long sequence, long voidUntil, long replacements) {}

  /**
   * The event that the Inbox has accepted the entries {@code firstIndex..count}.
   *
   * @param outcomes one outcome code for each entry
   */
  public record Delivered(
      long firstIndex,
      long count,
      long sequence,
      Hash32 acc,
      BridgeAddress submitter,
      Bytes outcomes) {}

  /**
   * The event that the Inbox has called the contract that sent a message, to report the message's
   * outcome.
   *
   * @param index the index of that message
   * @param handled whether the sender accepted the call
   * @param entry the index of the incoming entry that carried the outcome
   */
  public record Answer(long index, int outcome, Bytes answer, boolean handled, long entry) {}

  /**
   * The validator at one index of a validator set. The key is zero if the index is beyond the set's
   * end.
   *
   * @param total the stake of the whole set
   */
  public record Seat(BridgeAddress key, BigInteger stake, BigInteger total) {}

  /** Returns the key under which the Inbox stores a failed entry for a retry. */
  public static Hash32 keyOf(RsmId source, OutboxEntry entry) {
    String arguments =
        FunctionEncoder.encodeConstructor(
            List.of(new Uint64(source.value()), InboxCalls.entry(entry)));
    return Hash32.fromHex(Hash.sha3(arguments));
  }

  /** Reads the id of the Inbox's own chain. */
  public View<BigInteger> destination() {
    return View.unsigned(contract, INBOX.destination(), 64);
  }

  public View<BridgeAddress> outbox() {
    return View.address(contract, INBOX.outbox());
  }

  public View<InboxStream> stream(BigInteger source) {
    return new View<>(contract, INBOX.stream(source), STREAM);
  }

  public View<Recovery> recoveryOf(BigInteger source) {
    return new View<>(
        contract,
        INBOX.recoveryOf(source),
        fields ->
            new Recovery(
                fields.bool(0),
                fields.number(1),
                fields.number(2),
                fields.number(3),
                fields.number(4)));
  }

  public View<ValidatorSet> stakeTable(BigInteger source, BigInteger epoch) {
    return new View<>(contract, INBOX.stakeTable(source, epoch), InboxReader::validatorSet);
  }

  /** Reads one member of a set. The call reverts if the Inbox has no set of that epoch. */
  public View<Seat> validatorAt(BigInteger source, BigInteger epoch, int index) {
    return new View<>(
        contract,
        INBOX.validatorAt(source, epoch, BigInteger.valueOf(index)),
        fields -> new Seat(fields.address(0), fields.unsigned(1, 256), fields.unsigned(2, 256)));
  }

  /** Reads the digest that the signers of a delivery's certificate have signed. */
  public View<Hash32> attestationDigest(
      BigInteger source, BigInteger epoch, long sequence, long count, Hash32 acc, Hash32 header) {
    return View.hash(
        contract,
        INBOX.attestationDigest(
            source,
            epoch,
            BigInteger.valueOf(sequence),
            BigInteger.valueOf(count),
            acc.toBytes(),
            header.toBytes()));
  }

  /** Reads the last second in which the Inbox trusts a source's validator set. */
  public View<BigInteger> tableEnd(BigInteger source) {
    return View.unsigned(contract, INBOX.tableEnd(source), 64);
  }

  /**
   * Reads the longest time for which the Inbox trusts a validator set of the given source chain.
   */
  public View<BigInteger> tableSecondsMax(BigInteger source) {
    return View.unsigned(contract, INBOX.tableSecondsMax(source), 256);
  }

  public View<BigInteger> usualTableSecondsMax() {
    return View.unsigned(contract, INBOX.TABLE_SECONDS_MAX(), 256);
  }

  /**
   * Reads until when the entry with a {@link #keyOf key} can be retried; zero if it is not stored.
   */
  public View<BigInteger> kept(Hash32 key) {
    return View.unsigned(contract, INBOX.kept(key.toBytes()), 256);
  }

  /**
   * Reads whether the entry with this hash was accepted, and then undone by a rewind of the Inbox
   * after a forgery.
   */
  public View<Boolean> isVoid(BigInteger source, Hash32 entry) {
    return View.bool(contract, INBOX.isVoid(source, entry.toBytes()));
  }

  private static ValidatorSet validatorSet(AbiReader fields) throws EndpointFaultException {
    List<AbiReader> keys = fields.array(0);
    List<AbiReader> stakes = fields.array(1);
    if (keys.size() != stakes.size()) {
      throw new EndpointFaultException(
          "invalid validator set: " + keys.size() + " keys, " + stakes.size() + " stakes");
    }
    List<ValidatorSet.Member> members = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      members.add(new ValidatorSet.Member(keys.get(i).address(0), stakes.get(i).unsigned(0, 96)));
    }
    return new ValidatorSet(members, fields.unsigned(2, 256), fields.unsigned(3, 256));
  }

  private static Delivered delivered(LogRecord log) throws EndpointFaultException {
    AbiReader data = log.data();
    return new Delivered(
        data.number(0),
        data.number(1),
        data.number(2),
        data.hash(3),
        data.address(4),
        Bytes.wrap(data.dynamicBytes(5)));
  }

  private static Answer answer(LogRecord log) throws EndpointFaultException {
    AbiReader data = log.data();
    return new Answer(
        log.topic(2).number(0, 64),
        (int) data.number(0, 8),
        Bytes.wrap(data.dynamicBytes(1)),
        data.bool(2),
        data.number(3));
  }
}
