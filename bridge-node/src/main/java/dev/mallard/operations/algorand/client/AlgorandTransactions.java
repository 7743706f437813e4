package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.algod.PendingTransaction;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.operations.flow.send.ExportPort;
import dev.mallard.operations.flow.send.SignedTransaction;
import dev.mallard.operations.flow.send.TransactionPort;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Signs, sends and looks up a wallet's transaction groups. A recorded group is only ever sent again
 * as the same bytes, which the network executes at most once.
 *
 * <p>If algod rejects a group, another node's pool may still hold it. What follows depends on the
 * group's label, which it has if running its step twice would do harm.
 *
 * <p>A rejected group with a label counts as pending until it expires. The exception is a group,
 * other than a payment, that was rejected because another group holds the same Algorand lease.
 *
 * <p>A rejected group without a label counts as dropped, and its step is planned again from the
 * chain's state. If both groups then reach the chain, the contract or a lease refuses the second,
 * or the second costs only fees and at most one box deposit.
 */
final class AlgorandTransactions implements TransactionPort<AlgorandTransactions.Unsigned> {
  private final AlgorandWallet wallet;
  private final Algod algod;
  private List<ExecutedTransaction> results = List.of();
  private Consumer<String> progress = _ -> {};

  /**
   * A built group.
   *
   * @param main the position of the transaction whose id names the group
   * @param ticket for a token transfer, the name of its permanent record in the TokenBridge
   */
  record Unsigned(Group group, int main, Optional<String> ticket) {}

  AlgorandTransactions(AlgorandWallet wallet) {
    this.wallet = wallet;
    this.algod = wallet.algod();
  }

  @Override
  public boolean maySendUnrecorded() {
    return wallet.maySendUnrecorded();
  }

  @Override
  public void reportTo(Consumer<String> lines) {
    progress = lines;
  }

  void report(String line) {
    progress.accept(line);
  }

  /** Returns the results of the group that was sent last. */
  List<ExecutedTransaction> results() {
    return results;
  }

  @Override
  public TransactionPort.Sender sender() {
    return new TransactionPort.Sender(
        "algorand:" + wallet.genesisHash().toBase64String(),
        wallet.address().toString(),
        /* hasNonces= */ false);
  }

  @Override
  public Optional<ExportPort<Unsigned>> exporter() {
    return wallet.isExported() ? exportedFiles() : Optional.empty();
  }

  @Override
  public Optional<ExportPort<Unsigned>> exportedFiles() {
    return Optional.of(new GoalExport(this, wallet));
  }

  @Override
  public long firstOpenSlot() throws IOException {
    return algod.status().lastRound() + 1;
  }

  @Override
  public SignedTransaction sign(
      Unsigned unsigned, Optional<TransactionRecord> earlier, int collisions) throws IOException {
    String calls = unsigned.group().callsDigest().toHexString();
    if (earlier.isPresent() && earlier.get().signed().get("calls").equals(calls)) {
      return earlier.get().signed();
    }
    SignedGroup group;
    try {
      group = unsigned.group().sign();
    } catch (SignerUnavailableException unavailable) {
      throw new IOException(unavailable.getMessage(), unavailable);
    }
    List<String> ids = group.ids().stream().map(TransactionId::toString).toList();
    String id = ids.get(unsigned.main());
    return new SignedTransaction(
        group.lastValid(),
        List.of(id),
        unsigned.ticket().orElse(id),
        Map.of(
            "firstValid",
            Long.toString(unsigned.group().params().firstValid()),
            "calls",
            calls,
            "members",
            String.join(" ", ids),
            "bytes",
            group.encoded().toBase64String()));
  }

  @Override
  public Map<Long, String> checkpoints(SignedTransaction signed) {
    long round = firstValid(signed);
    return blockHash(round).map(hash -> Map.of(round, hash)).orElse(Map.of());
  }

  @Override
  public TransactionRecord send(
      TransactionRecord transaction, TransactionPort.Recorder replacements) throws IOException {
    SignedTransaction signed = transaction.signed();
    SignedGroup group =
        new SignedGroup(
            Stream.of(signed.get("members").split(" ", -1)).map(TransactionId::parse).toList(),
            Bytes.fromBase64String(signed.get("bytes")),
            signed.slot());
    try {
      results = algod.sendAndWait(group).stream().map(PendingTransaction::transaction).toList();
      return transaction.with(Status.EXECUTED);
    } catch (AlgodException failure) {
      // Even a group that this algod has refused may be in another algod's pool. A group with a
      // label, which must not run twice, therefore stays pending. But if another group holds the
      // same Algorand lease, that other group performs the step, and the refused group must not be
      // sent later.
      if (failure instanceof AlgodException.Rejected
          && (transaction.label().isEmpty() || hasLostLease(transaction, failure))) {
        throw new TransactionPort.Dropped(failure);
      }
      if (transaction.status() == Status.SIGNED) {
        throw failure;
      }
      throw new IOException(
          ("the earlier transaction "
                  + transaction.id()
                  + " is unconfirmed ("
                  + failure.getMessage()
                  + ").")
              + (" It can take effect until round " + signed.slot() + ": repeat this command"),
          failure);
    }
  }

  private static boolean hasLostLease(TransactionRecord transaction, AlgodException failure) {
    return transaction.kind() != TransactionRecord.Kind.PAYMENT
        && String.valueOf(failure.getMessage()).contains("overlapping lease");
  }

  @Override
  public TransactionRecord lookUp(TransactionRecord transaction) throws IOException {
    for (Map.Entry<Long, String> checkpoint : transaction.checkpoints().entrySet()) {
      if (blockHash(checkpoint.getKey())
          .filter(hash -> !hash.equals(checkpoint.getValue()))
          .isPresent()) {
        return transaction.with(Status.OTHER_CHAIN);
      }
    }
    long round = algod.status().lastRound();
    if (round < firstValid(transaction.signed())) {
      return transaction.with(Status.UNKNOWN);
    }
    // An expired group without a label needs no search, because the chain's state shows whether its
    // step is done. An exported group is searched for all the same, because its execution can
    // complete the command.
    if (transaction.label().isEmpty()
        && !wallet.isExported()
        && round >= transaction.signed().slot()) {
      return transaction.with(Status.LAPSED);
    }
    // Blocks are final, so a group that was once seen executed is not searched for again.
    return transaction.status() == Status.EXECUTED
        ? transaction
        : transaction.with(
            search(TransactionId.parse(transaction.id()), transaction.signed(), round));
  }

  /**
   * Looks for a group in algod's pool and in the blocks of its valid rounds. It counts as dropped
   * only if it has expired, and all those blocks could be read.
   */
  private Status search(TransactionId id, SignedTransaction signed, long lastRound)
      throws AlgodException {
    boolean isExpired = lastRound >= signed.slot();
    try {
      PendingTransaction known = algod.pendingTransaction(id);
      if (known.confirmedRound() != 0) {
        return Status.EXECUTED;
      }
      if (known.poolError().isEmpty() && !isExpired) {
        return Status.POOLED;
      }
    } catch (AlgodException.NotFound forgotten) {
      // Algod finds only recent transactions by their id, so the blocks are searched below.
    }
    Status afterExpiry = Status.DROPPED;
    // The search skips the first valid round, whose block already existed when the group was built.
    for (long round = firstValid(signed) + 1;
        round <= Math.min(lastRound, signed.slot());
        round++) {
      try {
        if (algod.block(round).transactions().stream().map(Block.Entry::id).anyMatch(id::equals)) {
          return Status.EXECUTED;
        }
      } catch (AlgodException.NotFound pruned) {
        afterExpiry = Status.UNKNOWN;
      }
    }
    return isExpired ? afterExpiry : Status.MISSING;
  }

  private Optional<String> blockHash(long round) {
    try {
      return Optional.of(algod.block(round).hash().toHexString());
    } catch (AlgodException notServed) {
      return Optional.empty();
    }
  }

  static long firstValid(SignedTransaction signed) {
    return Long.parseLong(signed.get("firstValid"));
  }
}
