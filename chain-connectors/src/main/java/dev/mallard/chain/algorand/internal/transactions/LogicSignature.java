package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.Msgpack;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import java.util.List;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/** Authorizes transactions by a program, whose hash is the account's address. */
public final class LogicSignature implements Signer {
  /** The opcode budget that each transaction of a group adds for the group's logic signatures. */
  public static final int BUDGET_PER_TRANSACTION = 20_000;

  /**
   * The bytes that each transaction adds to two limits of its group: the size of all logic
   * signatures' arguments, and the size of their programs that is free of surcharge.
   */
  public static final int BYTES_PER_TRANSACTION = 1_000;

  private final Bytes program;
  private final Address address;
  private final Function<TransactionId, List<Bytes>> arguments;
  private final int argumentBytes;
  private final int reservedBudget;

  private LogicSignature(
      Bytes program,
      Function<TransactionId, List<Bytes>> arguments,
      int argumentBytes,
      int reservedBudget) {
    this.program = program;
    this.address = Address.ofProgram(program);
    this.arguments = arguments;
    this.argumentBytes = argumentBytes;
    this.reservedBudget = reservedBudget;
  }

  /** Returns a logic signature with fixed arguments. Simulation runs it, and measures its cost. */
  public static LogicSignature of(Bytes program, Bytes... arguments) {
    List<Bytes> fixed = List.of(arguments);
    return new LogicSignature(program, id -> fixed, fixed.stream().mapToInt(Bytes::size).sum(), 0);
  }

  /**
   * Returns a logic signature whose arguments, of at most 1,000 bytes, sign the transaction id.
   * Simulations leave it out, because they offer a high fee, and algod could broadcast a signed
   * transaction that it was given to simulate.
   *
   * @param budget the program's highest opcode cost
   */
  public static LogicSignature signing(
      Bytes program, int budget, Function<TransactionId, List<Bytes>> arguments) {
    if (budget <= 0) {
      throw new IllegalArgumentException("the budget must be positive");
    }
    return new LogicSignature(program, arguments, BYTES_PER_TRANSACTION, budget);
  }

  @Override
  public Address address() {
    return address;
  }

  public Bytes program() {
    return program;
  }

  /** Returns the most bytes that the arguments have. */
  public int argumentBytes() {
    return argumentBytes;
  }

  /**
   * Returns the opcode budget to set aside for this program because simulations do not run it, or
   * zero if they do.
   */
  public int reservedBudget() {
    return reservedBudget;
  }

  /** Returns whether the arguments are fixed, and not a key's signature of the transaction. */
  public boolean runsInSimulation() {
    return reservedBudget == 0;
  }

  @Override
  public MsgpackMap sign(MsgpackMap transaction) {
    MsgpackMap logic =
        MsgpackMap.EMPTY
            .withBytes("l", program)
            .withList("arg", arguments.apply(TransactionId.of(transaction)), Msgpack::binary);
    return MsgpackMap.EMPTY.with("lsig", logic).with("txn", transaction);
  }

  @Override
  public MsgpackMap unsigned(MsgpackMap transaction) {
    return runsInSimulation() ? sign(transaction) : Signer.super.unsigned(transaction);
  }
}
