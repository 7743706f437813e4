package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.MsgpackValue;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Fees;
import dev.mallard.chain.algorand.internal.transactions.OnCompletion;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A transaction with its logs and inner transactions. Fields that its type lacks are zero or empty.
 *
 * @param type Algorand's name of the type, such as {@code pay} or {@code appl}
 * @param applicationId the called or created application
 * @param receiver the receiver of a payment
 * @param feeUsage its own {@linkplain Fees fee usage}, without that of signatures
 */
public record ExecutedTransaction(
    String type,
    Address sender,
    long applicationId,
    long createdAsset,
    OnCompletion onCompletion,
    List<Bytes> arguments,
    Address receiver,
    long amount,
    long feeUsage,
    List<Bytes> logs,
    List<ExecutedTransaction> inner) {
  public ExecutedTransaction {
    arguments = List.copyOf(arguments);
    logs = List.copyOf(logs);
    inner = List.copyOf(inner);
  }

  public boolean isApplicationCall() {
    return type.equals("appl");
  }

  /**
   * Returns this transaction and its inner transactions at all depths, in the order in which they
   * started.
   */
  public Stream<ExecutedTransaction> tree() {
    return Stream.concat(Stream.of(this), inner.stream().flatMap(ExecutedTransaction::tree));
  }

  /** Decodes a transaction as a block encodes it. */
  static ExecutedTransaction ofBlockEntry(MsgpackMap entry, TransactionCount count) {
    count.add();
    MsgpackMap effects = entry.get("dt").map();
    return of(
        entry.get("txn").map(),
        entry.get("apid").uint64(),
        entry.get("caid").uint64(),
        effects.get("lg"),
        effects.get("itx").list(each -> ofBlockEntry(each.map(), count)));
  }

  /**
   * Decodes a transaction as algod returns it from a simulation or from a look-up of a pending
   * transaction.
   */
  static ExecutedTransaction ofResult(MsgpackMap result, TransactionCount count) {
    count.add();
    return of(
        result.get("txn").map().get("txn").map(),
        result.get("application-index").uint64(),
        result.get("asset-index").uint64(),
        result.get("logs"),
        result.get("inner-txns").list(each -> ofResult(each.map(), count)));
  }

  private static ExecutedTransaction of(
      MsgpackMap fields,
      long createdId,
      long createdAsset,
      MsgpackValue logs,
      List<ExecutedTransaction> inner) {
    long calledId = fields.get("apid").uint64();
    return new ExecutedTransaction(
        fields.get("type").text(),
        new Address(fields.get("snd").bytes32()),
        calledId == 0 ? createdId : calledId,
        createdAsset,
        OnCompletion.of(fields.get("apan").uint64()),
        fields.get("apaa").list(MsgpackValue::bytes),
        new Address(fields.get("rcv").bytes32()),
        fields.get("amt").uint64(),
        Fees.usage(fields),
        logs.list(MsgpackValue::bytes),
        inner);
  }
}
