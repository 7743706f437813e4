package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.Msgpack;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import java.math.BigInteger;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * An immutable payment, asset transaction or application call, with the signer of its sender. Its
 * fee is zero until it is set. A {@link Group} adds the network and the valid rounds.
 */
public final class Transaction {
  /** The microALGO that holding or creating an asset adds to an account's minimum balance. */
  public static final long ASSET_DEPOSIT = 100_000;

  private static final String APPLICATION_CALL = "appl";

  private final Signer sender;
  private final MsgpackMap fields;
  private final References references;
  private final long balanceNeeded;
  private final int spareBudget;

  private Transaction(Signer sender, MsgpackMap fields, References references, long balanceNeeded) {
    this(sender, fields, references, balanceNeeded, 0);
  }

  private Transaction(
      Signer sender,
      MsgpackMap fields,
      References references,
      long balanceNeeded,
      int spareBudget) {
    this.sender = sender;
    this.fields = fields;
    this.references = references;
    this.balanceNeeded = balanceNeeded;
    this.spareBudget = spareBudget;
  }

  public static Transaction pay(Signer sender, Address receiver, long microAlgos) {
    MsgpackMap fields =
        MsgpackMap.EMPTY
            .with("type", "pay")
            .withFixedBytes("rcv", receiver.bytes())
            .with("amt", microAlgos);
    return new Transaction(sender, fields, References.NONE, microAlgos);
  }

  /** Transfers an amount of an asset, which must fit 64 bits. */
  public static Transaction transferAsset(
      Signer sender, long asset, Address receiver, BigInteger amount) {
    return ofFields(
        sender,
        MsgpackMap.EMPTY
            .with("type", "axfer")
            .with("xaid", asset)
            .withFixedBytes("arcv", receiver.bytes())
            .with("aamt", Long.parseUnsignedLong(amount.toString())));
  }

  /** Lets the sender's account receive an asset. */
  public static Transaction optIn(Signer sender, long asset) {
    MsgpackMap fields = transferAsset(sender, asset, sender.address(), BigInteger.ZERO).fields;
    return new Transaction(sender, fields, References.NONE, ASSET_DEPOSIT);
  }

  /** Returns a transaction of any type, given its fields without the sender, network and rounds. */
  public static Transaction ofFields(Signer sender, MsgpackMap fields) {
    return new Transaction(sender, fields, References.NONE, 0);
  }

  public static Transaction call(Signer sender, long applicationId, List<Bytes> arguments) {
    MsgpackMap fields =
        MsgpackMap.EMPTY
            .with("type", APPLICATION_CALL)
            .with("apid", applicationId)
            .withList("apaa", arguments, Msgpack::binary);
    return new Transaction(sender, fields, References.NONE, 0);
  }

  /** Creates an application, with as many program pages as it needs and without local state. */
  public static Transaction create(Signer sender, Programs programs, List<Bytes> arguments) {
    MsgpackMap schema =
        MsgpackMap.EMPTY
            .with("nui", programs.globalUints())
            .with("nbs", programs.globalByteSlices());
    MsgpackMap fields =
        call(sender, 0, arguments)
            .withPrograms(programs.approval(), programs.clearState())
            .fields
            .with("apep", programs.extraPages())
            .with("apgs", schema);
    return new Transaction(sender, fields, References.NONE, programs.creatorMinBalance());
  }

  public Transaction withFee(long microAlgos) {
    return with(fields.with("fee", microAlgos));
  }

  public Transaction withNote(Bytes note) {
    return with(fields.withBytes("note", note));
  }

  /**
   * Sets a lease: once this transaction is confirmed, the sender's other transactions with the same
   * lease are refused until its last valid round has passed.
   */
  public Transaction withLease(Bytes32 lease) {
    return with(fields.withFixedBytes("lx", lease));
  }

  /** Sets the hash of a name and its parameters as the lease. See {@link #withLease(Bytes32)}. */
  public Transaction withLease(String name, Bytes... parameters) {
    return withLease(Sha512t256.hash(name, parameters));
  }

  public Transaction withRekeyTo(Address authorizer) {
    return with(fields.withFixedBytes("rekey", authorizer.bytes()));
  }

  /** Makes a payment close the sender's account, and send the remainder to the given address. */
  public Transaction withCloseTo(Address receiver) {
    return with(fields.withFixedBytes("close", receiver.bytes()));
  }

  public Transaction withOnCompletion(OnCompletion action) {
    return with(fields.with("apan", action.code()));
  }

  /** Sets the programs that {@link OnCompletion#UPDATE} installs. */
  public Transaction withPrograms(Bytes approval, Bytes clearState) {
    return with(fields.withBytes("apap", approval).withBytes("apsu", clearState));
  }

  /** Replaces the references of an application call. */
  public Transaction withReferences(References declared) {
    return new Transaction(sender, fields, declared, balanceNeeded, spareBudget);
  }

  /** Adds references to an application call. */
  public Transaction plus(References more) {
    return withReferences(references.and(more));
  }

  /**
   * Asks the planner for opcode budget beyond the simulated need, which can grow before the call
   * runs. A group's calls share the largest of their requests.
   */
  public Transaction withSpareBudget(int opcodes) {
    return new Transaction(sender, fields, references, balanceNeeded, opcodes);
  }

  public int spareBudget() {
    return spareBudget;
  }

  public Signer sender() {
    return sender;
  }

  public boolean isApplicationCall() {
    return fields.get("type").text().equals(APPLICATION_CALL);
  }

  public References references() {
    return references;
  }

  public int referenceCount() {
    return references.count(applicationId());
  }

  /** Returns the microALGO that the sender pays or locks by this transaction, without the fee. */
  public long balanceNeeded() {
    return balanceNeeded;
  }

  /** Returns all fields except the group id. */
  MsgpackMap fields(TransactionParams params) {
    return references
        .addTo(fields, applicationId())
        .withFixedBytes("snd", sender.address().bytes())
        .with("gen", params.genesisId())
        .withFixedBytes("gh", params.genesisHash())
        .with("fv", params.firstValid())
        .with("lv", params.lastValid());
  }

  private long applicationId() {
    return fields.get("apid").uint64();
  }

  private Transaction with(MsgpackMap changed) {
    return new Transaction(sender, changed, references, balanceNeeded, spareBudget);
  }
}
