package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.Msgpack;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Transactions that succeed or fail together, in this order. This class leaves their fees and
 * references as the caller has set them.
 */
public record Group(List<Transaction> transactions, TransactionParams params) {
  public static final int SIZE_MAX = 16;

  /** The most inner transactions of a group, however many application calls it has. */
  public static final int INNER_TRANSACTIONS_MAX = 256;

  /** The opcode budget that each top-level or inner application call adds. */
  public static final int BUDGET_PER_CALL = 700;

  /**
   * An upper bound on the bytes that a transaction gains from its fee field, and from an Ed25519
   * signature or the framing of a logic signature with 20 arguments.
   */
  private static final int ENVELOPE_BYTES_MAX = 100;

  public Group {
    if (transactions.isEmpty() || transactions.size() > SIZE_MAX) {
      throw new IllegalArgumentException(
          "a group has 1 to 16 transactions, not " + transactions.size());
    }
    transactions = List.copyOf(transactions);
  }

  /** Returns the lowest pooled fee in microALGO, if the group has no inner transactions. */
  public long minFee() {
    return Fees.microAlgos(feeUsage(), params.minFee());
  }

  /** Returns the {@linkplain Fees fee usage} without that of inner transactions. */
  public long feeUsage() {
    int programBytes = logicSignatures().stream().mapToInt(logic -> logic.program().size()).sum();
    return transactions.stream().mapToLong(each -> Fees.usage(each.fields(params))).sum()
        + Fees.logicSignatureUsage(programBytes, transactions.size());
  }

  /**
   * Returns the fee that a congested pool demands of each transaction itself, overestimated by at
   * most the price of about 1,000 bytes. The pool does not count what other transactions of the
   * group pay.
   */
  public List<Long> congestionFees() {
    // Cap the price per byte to prevent an overflow. Even at the cap, no account can pay the fee.
    long price = Math.min(params.feePerByte(), 1L << 40);
    List<MsgpackMap> fields = fields();
    return IntStream.range(0, fields.size())
        .mapToObj(i -> price * signedSizeMax(transactions.get(i).sender(), fields.get(i)))
        .toList();
  }

  public List<LogicSignature> logicSignatures() {
    return transactions.stream()
        .map(each -> each.sender().authorizer())
        .filter(LogicSignature.class::isInstance)
        .map(LogicSignature.class::cast)
        .toList();
  }

  public SignedGroup sign() {
    List<MsgpackMap> fields = fields();
    List<Bytes> signed =
        IntStream.range(0, fields.size())
            .mapToObj(i -> transactions.get(i).sender().sign(fields.get(i)).encoded())
            .toList();
    return new SignedGroup(
        fields.stream().map(TransactionId::of).toList(),
        Bytes.concatenate(signed),
        params.lastValid());
  }

  /** Returns the transactions' ids, which do not depend on the signatures. */
  public List<TransactionId> ids() {
    return fields().stream().map(TransactionId::of).toList();
  }

  /** Returns the transactions for simulation, which carry no signature made with a key. */
  public List<MsgpackMap> unsigned() {
    List<MsgpackMap> fields = fields();
    return IntStream.range(0, fields.size())
        .mapToObj(i -> transactions.get(i).sender().unsigned(fields.get(i)))
        .toList();
  }

  /** Returns a digest of what the group does, which ignores its rounds, fees and notes. */
  public Bytes32 callsDigest() {
    List<Bytes> calls =
        transactions.stream()
            .map(each ->
                each.fields(params)
                    .without("fv")
                    .without("lv")
                    .without("fee")
                    .without("note")
                    .encoded())
            .toList();
    return Sha512t256.hash("calls", Bytes.concatenate(calls));
  }

  private static int signedSizeMax(Signer sender, MsgpackMap fields) {
    int content =
        sender.authorizer() instanceof LogicSignature logic
            ? logic.program().size() + logic.argumentBytes()
            : 0;
    int authorizer = sender instanceof RekeyedSigner ? RekeyedSigner.FIELD_BYTES : 0;
    return fields.without("fee").encoded().size() + content + authorizer + ENVELOPE_BYTES_MAX;
  }

  private List<MsgpackMap> fields() {
    List<MsgpackMap> ungrouped = transactions.stream().map(each -> each.fields(params)).toList();
    if (ungrouped.size() == 1) {
      return ungrouped;
    }
    MsgpackMap ids =
        MsgpackMap.EMPTY.withList(
            "txlist", ungrouped, each -> Msgpack.binary(TransactionId.of(each).bytes()));
    Bytes32 groupId = Sha512t256.hash("TG", ids.encoded());
    return ungrouped.stream().map(each -> each.withFixedBytes("grp", groupId)).toList();
  }
}
