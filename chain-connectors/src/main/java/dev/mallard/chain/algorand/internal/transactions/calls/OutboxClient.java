package dev.mallard.chain.algorand.internal.transactions.calls;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Builds the calls that accounts may make to an Outbox. A method that returns a list returns a
 * payment, followed by the call that it pays for.
 */
public record OutboxClient(long id) {
  /** The longest payload of a message in either direction. */
  public static final int PAYLOAD_BYTES_MAX = 3_000;

  /**
   * The opcode budget that {@code send} gets beyond its simulated need. Other accounts may send
   * after the simulation, so this message may turn out to complete a segment of 500 messages
   * ([AVM-5]). The Outbox then appends up to two entries of its own, such as a request for a
   * receipt.
   */
  public static final int SEND_SPARE_BUDGET = 1_700;

  static final String ATTESTATION = "(uint64,uint64,uint64,uint64,byte[32],byte[32])";

  public static final AbiMethod SEND =
      AbiMethod.of("send(pay,uint64,byte[20],uint64,uint64,uint64,byte[])uint64");
  public static final AbiMethod QUOTE = AbiMethod.of("quote(uint64,uint64,uint64,uint64)uint64");
  public static final AbiMethod CONFIRMED_EPOCH = AbiMethod.of("confirmed_epoch()uint64");

  private static final AbiMethod CREATE = AbiMethod.of("create(uint64,address,uint64)void");
  private static final AbiMethod SET_WRITERS =
      AbiMethod.of("set_writers(pay,uint64,uint64,uint64)void");
  private static final AbiMethod SET_ADMIN = AbiMethod.of("set_admin(address)void");
  private static final AbiMethod SET_GUARDIAN = AbiMethod.of("set_guardian(address)void");
  private static final AbiMethod OPEN =
      AbiMethod.of("open(pay,uint64,byte[20],byte[20],(uint64,uint64,uint64),uint64,uint64)void");
  private static final AbiMethod SET_PRICE = AbiMethod.of("set_price(uint64,uint64)void");
  private static final AbiMethod ADD_RESERVE = AbiMethod.of("add_reserve(pay,uint64)void");
  private static final AbiMethod RESTORE_KEPT =
      AbiMethod.of("restore_kept(pay,(uint64,byte[32],byte[32],uint64))void");
  private static final AbiMethod NOTE_ACC = AbiMethod.of("note_acc(pay,uint64)void");
  private static final AbiMethod NOTE_FORMER_ACC =
      AbiMethod.of("note_former_acc(pay,uint64,uint64,byte[32],byte[])void");

  /** Only the StakeRegistry calls this method. */
  static final AbiMethod FALSE_ATTESTATION_DIGEST =
      AbiMethod.of("false_attestation_digest(" + ATTESTATION + ")byte[32]");

  private static final AbiMethod ANNOUNCE_REPLACEMENT =
      AbiMethod.of("announce_replacement(uint64)void");
  private static final AbiMethod WITHDRAW_REPLACEMENT =
      AbiMethod.of("withdraw_replacement(uint64)void");

  /**
   * The terms of a new stream.
   *
   * @param messageGas the gas that each message is charged on top of its own: 550,000 to 10,000,000
   * @param price microALGO for a million gas
   */
  public record Route(
      RsmId chain,
      BridgeAddress remoteOutbox,
      BridgeAddress remoteInbox,
      BundleLimits limits,
      long messageGas,
      long price) {}

  /**
   * A message to send.
   *
   * @param flags those of {@link OutboxEntry}
   * @param deadline the latest time of execution in seconds, or 0 for none
   */
  public record Message(
      RsmId destination,
      BridgeAddress recipient,
      long gasLimit,
      int flags,
      long deadline,
      Bytes payload) {}

  /** Creates an Outbox whose administrator is the sender. */
  public static Transaction create(
      Generation generation, Signer admin, RsmId chain, Address guardian, long noticeSeconds) {
    return Transaction.create(
        admin, generation.outbox().programs(), CREATE.encode(chain, guardian, noticeSeconds));
  }

  public List<Transaction> setWriters(Signer admin, long inbox, long registry, long tokenBridge) {
    return SET_WRITERS.payAndCall(admin, id, Deposits.ACCOUNT, inbox, registry, tokenBridge);
  }

  public Transaction setAdmin(Signer admin, Address successor) {
    return SET_ADMIN.call(admin, id, successor);
  }

  public Transaction setGuardian(Signer admin, Address guardian) {
    return SET_GUARDIAN.call(admin, id, guardian);
  }

  public List<Transaction> open(Signer admin, Route route) {
    BundleLimits limits = route.limits();
    return OPEN.payAndCall(
        admin,
        id,
        Deposits.STREAM,
        route.chain(),
        route.remoteOutbox(),
        route.remoteInbox(),
        List.of(limits.gasMax(), limits.entriesMax(), limits.payloadBytesMax()),
        route.messageGas(),
        route.price());
  }

  public Transaction setPrice(Signer admin, RsmId destination, long price) {
    return SET_PRICE.call(admin, id, destination, price);
  }

  /** Returns a read-only call, whose result {@link #QUOTE} decodes. */
  public Transaction quote(Signer sender, Message message) {
    return QUOTE.call(
        sender,
        id,
        message.destination(),
        message.gasLimit(),
        message.flags(),
        message.payload().size());
  }

  /**
   * Returns the payment and the call that send a message. The payment must cover the quote, and the
   * Outbox refunds the excess. {@link #SEND} decodes the message's index.
   */
  public List<Transaction> send(Signer sender, long microAlgos, Message message) {
    List<Transaction> paidCall =
        SEND.payAndCall(
            sender,
            id,
            microAlgos,
            message.destination(),
            message.recipient(),
            message.gasLimit(),
            message.flags(),
            message.deadline(),
            message.payload());
    return List.of(paidCall.getFirst(), paidCall.getLast().withSpareBudget(SEND_SPARE_BUDGET));
  }

  public List<Transaction> addReserve(Signer sender, RsmId chain, long microAlgos) {
    return ADD_RESERVE.payAndCall(sender, id, microAlgos, chain);
  }

  /**
   * Pays for a box for the top entry of the Outbox's overflow stack, which holds the entries that
   * got no box. The entry can then be retried, or used to claim a refund.
   */
  public List<Transaction> restoreKept(Signer sender, AppEvent.Overflowed top) {
    return RESTORE_KEPT.payAndCall(
        sender,
        id,
        Deposits.KEPT_ENTRY,
        List.of(top.source(), top.entryHash(), top.below(), top.belowRound()));
  }

  /**
   * Has the Outbox record a stream's current accumulator, which a refund claim or a slashing report
   * needs as proof.
   */
  public List<Transaction> noteAcc(Signer sender, RsmId destination) {
    return NOTE_ACC.payAndCall(sender, id, Deposits.ACCUMULATOR, destination);
  }

  /**
   * Has the Outbox record an earlier accumulator, the one after {@code count} entries. As proof, up
   * to 127 entry hashes must lead from it to an accumulator that is already recorded.
   */
  public List<Transaction> noteFormerAcc(
      Signer sender, RsmId destination, long count, Hash32 acc, List<Hash32> entryHashes) {
    Bytes hashes =
        Bytes.concatenate(entryHashes.stream().map(hash -> Bytes.wrap(hash.toBytes())).toList());
    return NOTE_FORMER_ACC.payAndCall(
        sender, id, Deposits.ACCUMULATOR, destination, count, acc, hashes);
  }

  public Transaction announceReplacement(Signer admin, RsmId chain) {
    return ANNOUNCE_REPLACEMENT.call(admin, id, chain);
  }

  public Transaction withdrawReplacement(Signer sender, RsmId chain) {
    return WITHDRAW_REPLACEMENT.call(sender, id, chain);
  }

  static List<Object> attestation(SignedStatement statement) {
    return List.of(
        statement.stream().destination(),
        statement.epoch(),
        statement.sequence(),
        statement.count(),
        statement.acc(),
        statement.header());
  }
}
