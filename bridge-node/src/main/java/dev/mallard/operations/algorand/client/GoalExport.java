package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.flow.send.ExportPort;
import dev.mallard.operations.flow.send.ExportRequest;
import dev.mallard.operations.flow.send.SignedTransaction;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes one unsigned group as a file for Algorand's tool {@code goal clerk}. Transaction ids do
 * not depend on the signatures, so the network executes the file at most once, and Mallard can look
 * it up like a group that it signed.
 */
record GoalExport(AlgorandTransactions port, AlgorandWallet wallet)
    implements ExportPort<AlgorandTransactions.Unsigned> {
  /** The assumed duration of a round, slightly above the public networks' average. */
  private static final Duration ROUND = Duration.ofSeconds(3);

  /**
   * How far in the future a file's first valid round may be: about a month. An exported file can
   * block its command until it expires, so a mistyped round must be refused.
   */
  private static final long LEAD_ROUNDS_MAX = 1_000_000;

  @Override
  public SignedTransaction prepare(
      AlgorandTransactions.Unsigned unsigned, ExportRequest request, Optional<String> payment)
      throws IOException {
    List<Transaction> members = new ArrayList<>(unsigned.group().transactions());
    if (!members.stream().allMatch(one -> one.sender().address().equals(wallet.address()))) {
      throw new Refusal(
          "--export is not possible, because the group also has logic signatures, which goal's signing would break: any funded account can send it with --key or --signer");
    }
    // A payment gets a lease. If the same payment is also exported on another machine, the two
    // files then exclude each other in the rounds in which both are valid.
    payment.ifPresent(name ->
        members.set(
            unsigned.main(), members.get(unsigned.main()).withLease("Mallard export " + name)));
    long now = unsigned.group().params().firstValid();
    Group group = new Group(members, window(unsigned.group().params(), request));
    long first = group.params().firstValid();
    long leadHours = ROUND.multipliedBy(first - now).toHours();
    String id = group.ids().get(unsigned.main()).toString();
    return new SignedTransaction(
        group.params().lastValid(),
        List.of(id),
        unsigned.ticket().orElse(id),
        Map.of(
            // A later look-up searches the blocks after this round.
            "firstValid",
            Long.toString(Math.max(now, first - 1)),
            "window",
            "from round "
                + first
                + " to "
                + group.params().lastValid()
                + ", and was planned in round "
                + now
                + (leadHours > 0 ? ", about " + Plural.of(leadHours, "hour") + " earlier" : ""),
            CALLS,
            group.callsDigest().toHexString(),
            "spends",
            Boolean.toString(members.stream().anyMatch(one -> one.balanceNeeded() > 0)),
            "bytes",
            Bytes.concatenate(group.unsigned().stream().map(MsgpackMap::encoded).toList())
                .toBase64String()));
  }

  /**
   * Returns the parameters with the file's valid rounds. They never begin in the past, because an
   * equal group may already have executed there with the same transaction ids.
   */
  private static TransactionParams window(TransactionParams now, ExportRequest request)
      throws Refusal {
    long first = request.firstRound().orElse(now.firstValid());
    long last = first + request.validRounds();
    if (last <= now.firstValid()) {
      throw new Refusal(
          "the file would expire in round "
              + last
              + ", and the network is in round "
              + now.firstValid()
              + ": give a later --first-round");
    }
    if (first - now.firstValid() > LEAD_ROUNDS_MAX) {
      throw new Refusal(
          "--first-round "
              + first
              + " is more than "
              + LEAD_ROUNDS_MAX
              + " rounds after the current round "
              + now.firstValid());
    }
    return new TransactionParams(
        now.genesisId(),
        now.genesisHash(),
        now.minFee(),
        now.feePerByte(),
        Math.max(first, now.firstValid()),
        last);
  }

  @Override
  public boolean spends(SignedTransaction prepared) {
    return Boolean.parseBoolean(prepared.get("spends"));
  }

  /**
   * Allows only one group in a file. Algod simulates one group at a time, and the references that
   * the next group needs depend on this one's effect.
   */
  @Override
  public boolean fits(List<TransactionRecord> batch) {
    return batch.size() == 1;
  }

  @Override
  public TransactionRecord lookUp(TransactionRecord exported, ExportPort.Claims claims)
      throws IOException {
    boolean isEarly = port.firstOpenSlot() <= AlgorandTransactions.firstValid(exported.signed());
    if (isEarly && exported.status().isOpen()) {
      return exported.with(Status.MISSING);
    }
    TransactionRecord found = port.lookUp(exported);
    // Algod cannot tell whether the file has executed. For a step without a label that does not
    // matter, because the chain's state shows whether the step is done.
    return found.status() == Status.UNKNOWN && found.label().isEmpty()
        ? found.with(Status.LAPSED)
        : found;
  }

  @Override
  public Duration sinceExecution(TransactionRecord executed) throws IOException {
    return ROUND.multipliedBy(
        port.firstOpenSlot() - AlgorandTransactions.firstValid(executed.signed()));
  }

  @Override
  public String describeUnknown() {
    return "may have executed in blocks that algod lacks. Use an archival algod, or check the account";
  }

  @Override
  public boolean expires() {
    return true;
  }

  @Override
  public String target(TransactionRecord exported) {
    return exported.label();
  }

  @Override
  public String extension() {
    return ".txn";
  }

  @Override
  public Bytes encode(String name, List<TransactionRecord> batch) {
    return Bytes.fromBase64String(batch.getFirst().signed().get("bytes"));
  }

  @Override
  public List<String> instructions(Path file, List<TransactionRecord> batch) {
    Address authorizer = wallet.signer().authorizer().address();
    return List.of(
        "Transaction "
            + batch.getFirst().id()
            + " is valid "
            + batch.getFirst().signed().get("window")
            + ".",
        "  goal clerk inspect " + file,
        authorizer.equals(wallet.address())
            ? "  goal clerk multisig sign -t "
                + file
                + " -a MEMBER    (each signer; for one key, goal clerk sign)"
            : "  goal clerk sign -i "
                + file
                + " -o "
                + file
                + " -S "
                + authorizer
                + "    (one key; goal cannot begin a multisignature for a rekeyed account)",
        "  goal clerk rawsend -f " + file);
  }
}
