package dev.mallard.chain.algorand.internal.transactions.calls;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.EntryHeader;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Builds the calls that accounts may make to an Inbox. A group that executes, gives up or retries
 * an entry, or claims a refund, may only call the Inbox, and so cannot hold a payment ([AVM-4]).
 */
public record InboxClient(long id) {
  /** The longest payload that fits into an argument of an application call, in bytes. */
  public static final int ARGUMENT_BYTES_MAX = 4_094;

  /** The most entries that one delivery may have. */
  public static final int DELIVERY_ENTRIES_MAX = 64;

  private static final long GAS_PER_TRANSACTION = 10_000;

  /**
   * The gas allowed for an entry that the bridge itself sends. As on EVM chains, it pays for the
   * callback that tells a sender its message's outcome.
   */
  private static final long SYSTEM_GAS = 300_000;

  /**
   * The transactions that the bridge itself may need for an entry: {@code execute}, the call of the
   * recipient, an answer, a receipt, their opcode budget, and the surcharge for long arguments.
   */
  private static final long OVERHEAD_TRANSACTIONS = 7;

  private static final String HEADER = EntryHeader.TYPE;
  private static final String SETTLE = "(uint64,uint64,byte[20]," + HEADER + ",byte[],byte[])void";

  public static final AbiMethod ACCEPT =
      AbiMethod.of("accept(uint64,uint64,byte[],uint64,byte[32],byte[]," + HEADER + ",byte[])void");
  public static final AbiMethod EXECUTE = AbiMethod.of("execute" + SETTLE);
  public static final AbiMethod GIVE_UP = AbiMethod.of("give_up" + SETTLE);
  public static final AbiMethod RETRY =
      AbiMethod.of("retry(uint64,uint64," + HEADER + ",byte[])void");
  public static final AbiMethod PAY_FEES = AbiMethod.of("pay_fees(uint64,byte[20])uint64");

  public static final AbiMethod NOTE_SIGNERS = AbiMethod.of("note_signers(byte[32],byte[32])void");

  private static final AbiMethod CREATE = AbiMethod.of("create(uint64,uint64)void");
  private static final AbiMethod ADD_SOURCE =
      AbiMethod.of("add_source(pay,uint64,uint64,byte[])void");
  private static final AbiMethod ADD_PAGES = AbiMethod.of("add_pages(pay,uint64,uint64)void");
  private static final AbiMethod CLAIM =
      AbiMethod.of("claim(uint64,uint64," + HEADER + ",uint64," + HEADER + ",byte[32],byte[])void");
  private static final AbiMethod PAUSE = AbiMethod.of("pause(uint64)void");
  private static final AbiMethod RESUME = AbiMethod.of("resume(uint64)void");
  private static final AbiMethod RENEW_TABLE = AbiMethod.of("renew_table(uint64,byte[])void");
  private static final AbiMethod PAD = AbiMethod.of("pad(uint64)void");

  public static Transaction create(
      Generation generation, Signer sender, long outbox, long windowRounds) {
    return Transaction.create(
        sender, generation.inbox().programs(), CREATE.encode(outbox, windowRounds));
  }

  /**
   * Returns the calls that make the Inbox accept entries from a chain, and trust that chain's first
   * validator set, encoded by {@link TableUpdate#write}.
   */
  public List<Transaction> addSource(Signer admin, RsmId source, long pages, Bytes table) {
    return ADD_SOURCE.payAndCall(admin, id, Deposits.source(pages), source, pages, table);
  }

  public List<Transaction> addPages(Signer sender, RsmId source, long pages) {
    return ADD_PAGES.payAndCall(sender, id, pages * Deposits.PAGE, source, pages);
  }

  /**
   * Returns the CertificateVerifier's call, followed by {@code accept} ([AVM-2], [AVM-3]).
   *
   * @param table the validator set of the delivery's epoch
   * @param remoteOutbox the source's Outbox, which the attestations name
   * @throws IllegalArgumentException if a signer is not in the set
   */
  public List<Transaction> accept(
      Signer sender, Delivery delivery, StakeTable table, BridgeAddress remoteOutbox) {
    StreamId stream = delivery.stream();
    Hash32 acc = delivery.previousAcc();
    List<Bytes> hashes = new ArrayList<>();
    for (OutboxEntry entry : delivery.entries()) {
      Hash32 hash = new KeccakAccumulator().entryHash(stream, entry);
      hashes.add(Bytes.wrap(hash.toBytes()));
      acc = KeccakAccumulator.extend(acc, hash);
    }
    byte[] text =
        new AttestationText(
                stream.destination(), ShortAddresses.ofApplication(id), Optional.of(remoteOutbox))
            .of(
                stream,
                delivery.epoch(),
                delivery.sequence(),
                delivery.lastIndex(),
                acc,
                delivery.header());
    BitSet signers = BitSet.valueOf(delivery.signers().toArray());
    if (signers.length() > table.size()) {
      throw new IllegalArgumentException("a signer is not in the validator set");
    }
    Bytes keys =
        Bytes.concatenate(
            signers.stream().mapToObj(row -> Bytes.wrap(table.keyOf(row).toBytes())).toList());
    OutboxEntry last = delivery.entries().getLast();
    boolean mayBeUpdate = last.has(OutboxEntry.SYSTEM) && last.recipient().isZero();
    return List.of(
        NOTE_SIGNERS.call(
            CertificateVerifier.signer(delivery.signatures()),
            id,
            KeccakAccumulator.keccak(text),
            PayloadHash.SHA_256.digest(keys)),
        ACCEPT.call(
            sender,
            id,
            stream.source(),
            delivery.firstIndex(),
            Bytes.concatenate(hashes),
            delivery.sequence(),
            delivery.header(),
            Bytes.of(signers.stream().toArray()),
            EntryHeader.of(last).fields(),
            mayBeUpdate ? shown(last) : Bytes.EMPTY));
  }

  /**
   * Returns whether the entry's payload fits into a call's argument. If not, the entry cannot be
   * executed, and can only be given up after twice the usual time for execution.
   */
  public static boolean canShow(OutboxEntry entry) {
    return entry.payload().size() <= ARGUMENT_BYTES_MAX;
  }

  /** Returns how many transactions an entry's gas limit pays for. */
  public static long transactionsMax(OutboxEntry entry) {
    return OVERHEAD_TRANSACTIONS
        + (entry.has(OutboxEntry.SYSTEM) ? SYSTEM_GAS : entry.gasLimit()) / GAS_PER_TRANSACTION;
  }

  /**
   * Executes a pending entry. Adjacent calls for consecutive entries share one receipt.
   *
   * @param submitter the bridge key that earns the entry's fee
   * @param pageHashes {@link Page#hashes} if the source {@linkplain SourceBox#needsPageHashes needs
   *     them}; otherwise ignored
   */
  public Transaction execute(
      Signer sender, RsmId source, BridgeAddress submitter, OutboxEntry entry, Bytes pageHashes) {
    return settle(EXECUTE, sender, source, submitter, entry, pageHashes);
  }

  /**
   * Returns a call that settles an entry without executing it, once its time for execution has
   * ended. The arguments are those of {@link #execute}.
   */
  public Transaction giveUp(
      Signer sender, RsmId source, BridgeAddress submitter, OutboxEntry entry, Bytes pageHashes) {
    return settle(GIVE_UP, sender, source, submitter, entry, pageHashes);
  }

  private Transaction settle(
      AbiMethod method,
      Signer sender,
      RsmId source,
      BridgeAddress submitter,
      OutboxEntry entry,
      Bytes pageHashes) {
    return method.call(
        sender,
        id,
        source,
        entry.index(),
        submitter,
        EntryHeader.of(entry).fields(),
        pageHashes,
        shown(entry));
  }

  /**
   * Returns a call that retries an answer, the entry that reports a message's outcome, after the
   * sender's callback has failed ([AVM-5]).
   */
  public Transaction retry(Signer sender, RsmId source, OutboxEntry entry) {
    return RETRY.call(
        sender, id, source, entry.index(), EntryHeader.of(entry).fields(), shown(entry));
  }

  /**
   * Returns a call that proves that this chain sent the entry which a stored cancellation names. A
   * message's sender is then told that it failed, and an answer or a cancellation is sent again.
   * The Outbox must have recorded the accumulator after {@code sent}.
   *
   * @param accBefore the accumulator before {@code sent}
   */
  public Transaction claim(
      Signer sender, RsmId chain, OutboxEntry cancellation, OutboxEntry sent, Hash32 accBefore) {
    return CLAIM.call(
        sender,
        id,
        chain,
        cancellation.index(),
        EntryHeader.of(cancellation).fields(),
        sent.index(),
        EntryHeader.of(sent).fields(),
        accBefore,
        sent.payload());
  }

  public Transaction pause(Signer guardian, RsmId chain) {
    return PAUSE.call(guardian, id, chain);
  }

  public Transaction resume(Signer sender, RsmId chain) {
    return RESUME.call(sender, id, chain);
  }

  /**
   * Replaces a source's validator set. The administrator must have announced that, and the notice
   * period must have passed.
   */
  public Transaction renewTable(Signer admin, RsmId source, Bytes table) {
    return RENEW_TABLE.call(admin, id, source, table);
  }

  /**
   * Pays a remote validator's fees to its bridge key's account. {@link #PAY_FEES} decodes the
   * amount.
   */
  public Transaction payFees(Signer sender, RsmId source, BridgeAddress key) {
    return PAY_FEES.call(sender, id, source, key);
  }

  /**
   * Returns a call without effect that any group may include. It adds capacity for references, and
   * the opcode budget of itself and of its inner calls.
   */
  public Transaction pad(Signer sender, int innerCalls) {
    return PAD.call(sender, id, innerCalls);
  }

  private static Bytes shown(OutboxEntry entry) {
    return canShow(entry) ? entry.payload() : Bytes.EMPTY;
  }
}
