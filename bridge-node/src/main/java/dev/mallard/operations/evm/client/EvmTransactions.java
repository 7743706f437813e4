package dev.mallard.operations.evm.client;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.Contention;
import dev.mallard.chain.evm.EvmReader;
import dev.mallard.chain.evm.NonceTakenException;
import dev.mallard.chain.evm.NotReplacedException;
import dev.mallard.chain.evm.TransactionClient.NonceUse;
import dev.mallard.chain.evm.TransactionClient.Progress;
import dev.mallard.chain.evm.TransactionClient.Versions;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.keys.WalletRpc;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.flow.send.ExportPort;
import dev.mallard.operations.flow.send.SignedTransaction;
import dev.mallard.operations.flow.send.TransactionPort;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.operations.flow.send.TransactionRecord.Kind;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import dev.mallard.operations.flow.send.UrgentNonces;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.core.methods.response.EthEstimateGas;

/**
 * Signs, sends and looks up a wallet's transactions. A recorded transaction keeps its nonce.
 *
 * @param urgent chooses the nonces if the command is urgent, so that its transactions replace
 *     pending ones instead of waiting behind them
 */
record EvmTransactions(
    Wallet wallet,
    ChainClient chain,
    AccountSigner signer,
    Contention contention,
    Optional<UrgentNonces> urgent)
    implements TransactionPort<TransactionTemplate> {
  /**
   * The bound on how far a gas limit is lowered at random. A new transaction that would have the
   * same hash as a recorded transaction gets a different gas limit, to change its hash. The gas
   * estimate's margin covers the lowering.
   */
  private static final int GAS_VARIATION = 2_048;

  /**
   * After this many hash collisions with recorded transactions, the lower gas limits count as used
   * up, and higher ones are tried.
   */
  private static final int LOWERINGS_MAX = 16;

  EvmTransactions(Wallet wallet, ChainClient chain) {
    this(wallet, chain, wallet.signer(), Contention.AWAIT_FINALITY, Optional.empty());
  }

  @Override
  public EvmTransactions urgently(UrgentNonces nonces) {
    return new EvmTransactions(wallet, chain, signer, Contention.URGENT, Optional.of(nonces));
  }

  @Override
  public void reportTo(Consumer<String> progress) {
    chain.reportTo(progress);
  }

  @Override
  public void awaitPending() throws IOException {
    wallet.awaitPending();
  }

  @Override
  public TransactionPort.Sender sender() {
    return new TransactionPort.Sender(
        "eip155:" + chain.chainId(), wallet.address(), /* hasNonces= */ !wallet.isSafe());
  }

  @Override
  public boolean maySendUnrecorded() {
    return wallet.maySendUnrecorded();
  }

  @Override
  public Optional<ExportPort<TransactionTemplate>> exporter() {
    return wallet.isSafe() ? Optional.of(new SafeExport(this)) : Optional.empty();
  }

  EthEstimateGas estimate(
      String to, BigInteger wei, String data, @Nullable BigInteger gasMax, boolean isReplacing)
      throws IOException {
    Transaction call =
        new Transaction(wallet.address(), null, null, gasMax, to.isEmpty() ? null : to, wei, data);
    @SuppressWarnings("unchecked") // web3j has no overload with a block.
    var request = (Request<Object, EthEstimateGas>) chain.web3j().ethEstimateGas(call);
    if (isReplacing || wallet.history().supersededSlot().isPresent()) {
      // Some nodes default to the pending state, in which the transaction to replace has executed.
      request.setParams(List.of(call, DefaultBlockParameterName.LATEST));
    }
    return request.send();
  }

  @Override
  public SignedTransaction sign(
      TransactionTemplate unsigned, Optional<TransactionRecord> earlier, int collisions)
      throws IOException {
    SignedTransaction signed;
    try {
      signed = signVersion(unsigned, earlier, collisions);
    } catch (UncheckedIOException notSigned) {
      throw Objects.requireNonNull(notSigned.getCause());
    }
    if (signer.sendingWallet().isEmpty()
        || earlier.filter(one -> one.signed().equals(signed)).isPresent()) {
      return signed;
    }
    return new SignedTransaction(
        signed.slot(), List.of(WalletSending.ID_PREFIX + signed.reference()), "", signed.content());
  }

  private SignedTransaction signVersion(
      TransactionTemplate unsigned, Optional<TransactionRecord> earlier, int collisions)
      throws IOException {
    TransactionTemplate call = withGas(unsigned, vary(unsigned.gas(), collisions));
    long nonce = wallet.nonce().longValueExact();
    boolean isPooled = earlier.filter(one -> one.status() == Status.POOLED).isPresent();
    // The earlier transaction may be pending although its nonce looks free, because some nodes hide
    // their mempool.
    if (earlier.isPresent() && (isPooled || earlier.get().signed().slot() == nonce)) {
      Versions old = decode(earlier.get().signed());
      Optional<Versions> higher = chain.transactions().outbid(signer, old, call);
      if (higher.isPresent() && canAfford(higher.get())) {
        chain.report(
            "outbidding " + earlier.get().id() + " with fees of " + describeFees(higher.get()));
        return encode(higher.get());
      }
      if (collisions == 0
          && withGas(call, old.template().gas()).equals(old.template())
          && canAfford(old)) {
        return earlier.get().signed();
      }
      if (contention != Contention.URGENT) {
        nonce = Math.max(nonce, firstFreeSlot());
      }
    }
    return encode(chain.transactions().sign(signer, nonce, call));
  }

  private boolean canAfford(Versions signed) throws IOException {
    return feesMax(signed).add(signed.template().value()).compareTo(chain.balance(wallet.address()))
        <= 0;
  }

  private static BigInteger feesMax(Versions signed) {
    return signed.feePerGas().multiply(BigInteger.valueOf(signed.template().gas()));
  }

  private String describeFees(Versions signed) {
    return "at most " + chain.currency().exact(feesMax(signed));
  }

  private long vary(long gas, int collisions) throws IOException {
    SecureRandom random = new SecureRandom();
    if (collisions <= LOWERINGS_MAX) {
      return collisions == 0 ? gas : gas - random.nextInt(1, GAS_VARIATION);
    }
    // On a chain that is often reset, the same payment may be recorded thousands of times, and each
    // needs a different gas limit to get a different hash. The account's balance must cover a
    // raised limit, so the range of raises starts small and doubles with each further collision.
    long range = (long) GAS_VARIATION << (collisions - LOWERINGS_MAX);
    return Math.min(gas + random.nextLong(1, range), chain.transactions().gasMax());
  }

  private static TransactionTemplate withGas(TransactionTemplate call, long gas) {
    return new TransactionTemplate(call.to(), call.value(), call.data(), gas);
  }

  @Override
  public long firstOpenSlot() throws IOException {
    return chain.minedNonce(wallet.address()).longValueExact();
  }

  @Override
  public long firstFreeSlot() throws IOException {
    return chain.nonce(wallet.address()).longValueExact();
  }

  @Override
  public Map<Long, String> checkpoints(SignedTransaction signed) {
    Map<Long, String> hashes = new HashMap<>();
    for (Optional<BlockRef> known :
        List.of(block(0), block(blocks -> blocks.header("finalized")))) {
      known.ifPresent(block -> hashes.put(block.number(), block.hash().toHex()));
    }
    return hashes;
  }

  @Override
  public TransactionRecord send(
      TransactionRecord transaction, TransactionPort.Recorder replacements) throws IOException {
    Optional<WalletRpc> sending = signer.sendingWallet();
    if (sending.isPresent()) {
      return new WalletSending(this, sending.get(), replacements).send(transaction);
    }
    if (WalletSending.mayHavePaid(transaction)) {
      throw new UnconfirmedException(
          WalletSending.unverified(transaction).orElseThrow().toHex(),
          "a wallet has sent it, so repeat this with that --wallet");
    }
    if (transaction.status() == Status.POOLED) {
      signer.onPooled();
    }
    Progress progress =
        switch (transaction.status()) {
          case SIGNED -> Progress.UNSENT;
          case POOLED -> Progress.POOLED;
          default -> Progress.IN_DOUBT;
        };
    chain.report("sending transaction " + transaction.id());
    List<Versions> versions = new ArrayList<>(List.of(decode(transaction.signed())));
    SubmissionStatus.Mined mined;
    try {
      mined =
          chain
              .transactions()
              .complete(
                  signer,
                  versions.getFirst(),
                  progress,
                  contention,
                  next -> {
                    replace(next, replacements);
                    versions.add(next);
                  },
                  receiptWait());
    } catch (UncheckedIOException unrecorded) {
      throw new UnconfirmedException(transaction.id(), String.valueOf(unrecorded.getMessage()));
    } catch (UnconfirmedException pending) {
      throw pending;
    } catch (NotReplacedException outbid) {
      throw new TransactionPort.Dropped(outbid);
    } catch (NonceTakenException taken) {
      wallet.onNonceTaken(transaction.signed().slot());
      return adoptCopy(transaction.with(encode(versions.getLast())), replacements, taken);
    } catch (IOException failure) {
      throw progress == Progress.UNSENT
          ? new TransactionPort.Dropped(failure)
          : new UnconfirmedException(transaction.id(), String.valueOf(failure.getMessage()));
    }
    return included(transaction.with(encode(versions.getLast())), mined);
  }

  /**
   * Starts the wait for the transaction to be mined. An urgent transaction stops waiting if a lower
   * nonce has been left unused, because it cannot be mined behind that gap.
   */
  TimedWait receiptWait() {
    TimedWait wait = chain.receiptWait();
    urgent.ifPresent(nonces -> wait.endWhen(() -> nonces.mustChooseAgain(this)));
    return wait;
  }

  /**
   * Handles a nonce that another transaction has used. If that transaction makes the same call, as
   * when a wallet has sped this one up, it is recorded and returned in this one's place. Otherwise
   * this method throws.
   */
  private TransactionRecord adoptCopy(
      TransactionRecord transaction,
      TransactionPort.Recorder replacements,
      NonceTakenException taken)
      throws IOException {
    if (transaction.label().isEmpty()) {
      throw new TransactionPort.Dropped(taken);
    }
    TransactionRecord found;
    boolean isOwn;
    try {
      found = followNonce(transaction);
      isOwn = found.status() != Status.DROPPED && replacements.record(found.signed());
    } catch (IOException failure) {
      throw new UnconfirmedException(transaction.id(), String.valueOf(failure.getMessage()));
    }
    if (!isOwn) {
      throw new TransactionPort.Dropped(taken);
    }
    if (found.status() == Status.UNKNOWN) {
      throw new UnconfirmedException(transaction.id(), "a copy of it may have used its nonce");
    }
    return found;
  }

  private void replace(Versions next, TransactionPort.Recorder replacements) {
    try {
      if (!replacements.record(encode(next))) {
        throw new IOException("with higher fees it would equal another recorded payment");
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure.getMessage(), failure);
    }
    chain.report(
        (contention == Contention.URGENT
                ? "outbidding the transaction with nonce " + next.nonce() + " with fees of "
                : "raising the fees to ")
            + describeFees(next)
            + ": sending transaction "
            + next.hashes().getLast().toHex()
            + " in its place");
  }

  @Override
  public TransactionRecord lookUp(TransactionRecord transaction) throws IOException {
    if (wallet.isSafe()) {
      return new SafeExport(this).lookUp(transaction, _ -> true);
    }
    if (isOfOtherChain(transaction)) {
      return transaction.with(Status.OTHER_CHAIN);
    }
    if (WalletSending.mayHavePaid(transaction)) {
      return transaction.with(Status.MISSING); // Finishing it verifies it, and sends nothing.
    }
    Versions signed = decode(transaction.signed());
    // The nonce is read before the status. In the opposite order, if the transaction were mined
    // between the two reads, its nonce would seem to be used by another transaction.
    boolean isNonceUsed = firstOpenSlot() > signed.nonce();
    SubmissionStatus status = chain.transactions().status(signed);
    if (status instanceof SubmissionStatus.Mined mined) {
      return included(transaction, mined);
    }
    if (transaction.status() == Status.EXECUTED && isCanonical(transaction.signed())) {
      return transaction; // The node has pruned the receipt.
    }
    if (transaction.status() == Status.REVERTING && isFinal(transaction.signed())) {
      return transaction.with(Status.REVERTED);
    }
    if (chain.nonce(wallet.address()).longValueExact() < signed.nonce()) {
      return transaction.with(Status.BEHIND_GAP);
    }
    if (!isNonceUsed) {
      return transaction.with(
          status instanceof SubmissionStatus.Pending ? Status.POOLED : Status.MISSING);
    }
    return transaction.label().isEmpty()
        ? transaction.with(Status.LAPSED)
        : followNonce(transaction);
  }

  @Override
  public boolean mayHaveOtherNonce(TransactionRecord transaction) {
    return WalletSending.mayHavePaid(transaction);
  }

  boolean isOfOtherChain(TransactionRecord transaction) {
    for (Map.Entry<Long, String> checkpoint : transaction.checkpoints().entrySet()) {
      if (block(checkpoint.getKey())
          .filter(block -> !block.hash().toHex().equalsIgnoreCase(checkpoint.getValue()))
          .isPresent()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Determines a transaction's status by finding the transaction that used its nonce in a final
   * block, and checking whether that one makes the same call.
   */
  TransactionRecord followNonce(TransactionRecord transaction) throws IOException {
    Versions signed = decode(transaction.signed());
    long checkpoint = transaction.checkpoints().keySet().stream().reduce(0L, Math::max);
    Optional<NonceUse> use =
        chain.transactions().findNonce(signer.address(), signed.nonce(), checkpoint);
    if (use.isEmpty()) {
      return transaction.with(Status.UNKNOWN);
    }
    if (!use.get().makes(signed.template())) {
      return transaction.with(
          WalletSending.mayHavePaid(transaction) ? Status.UNKNOWN : Status.DROPPED);
    }
    List<Hash32> hashes =
        Stream.concat(signed.hashes().stream(), Stream.of(use.get().hash())).distinct().toList();
    Versions all =
        new Versions(
            signed.nonce(), signed.template(), hashes, signed.priorityFee(), signed.feePerGas());
    TransactionRecord copied = transaction.with(encode(all));
    // Nodes prune their index of old transactions, so a missing receipt proves nothing.
    return chain.transactions().status(all) instanceof SubmissionStatus.Mined mined
        ? included(copied, mined)
        : copied.with(Status.UNKNOWN);
  }

  TransactionRecord included(TransactionRecord transaction, SubmissionStatus.Mined mined) {
    wallet.advanceTo(BigInteger.valueOf(transaction.signed().slot() + 1));
    SignedTransaction placed =
        transaction
            .signed()
            .with("block", Long.toString(mined.block().number()))
            .with("blockHash", mined.block().hash().toHex());
    Status status = Status.EXECUTED;
    if (!mined.success()) {
      status =
          transaction.kind() == Kind.PAYMENT && !isFinal(placed)
              ? Status.REVERTING
              : Status.REVERTED;
    }
    return transaction.with(placed).with(status, mined.transaction().toHex());
  }

  private boolean isFinal(SignedTransaction placed) {
    return chain.transactions().isFinal(Long.parseLong(placed.get("block"))) && isCanonical(placed);
  }

  boolean isCanonical(SignedTransaction placed) {
    return block(Long.parseLong(placed.get("block")))
        .filter(block -> block.hash().toHex().equals(placed.get("blockHash")))
        .isPresent();
  }

  private Optional<BlockRef> block(long number) {
    return block(blocks -> Optional.of(blocks.header(number)));
  }

  /** Returns empty if the RPC does not serve the block. */
  private Optional<BlockRef> block(IoFunction<EvmReader, Optional<BlockHead>> read) {
    try {
      return read.apply(chain.blocks()).map(BlockHead::ref);
    } catch (IOException notServed) {
      return Optional.empty();
    }
  }

  private static SignedTransaction encode(Versions signed) {
    List<String> ids = signed.hashes().stream().map(Hash32::toHex).toList();
    TransactionTemplate call = signed.template();
    return new SignedTransaction(
        signed.nonce(),
        ids,
        ids.getLast(),
        Map.of(
            "to", call.to(),
            "value", call.value().toString(),
            "data", call.data(),
            "gas", Long.toString(call.gas()),
            "priorityFee", signed.priorityFee().toString(),
            "feePerGas", signed.feePerGas().toString()));
  }

  static Versions decode(SignedTransaction signed) {
    return new Versions(
        signed.slot(),
        new TransactionTemplate(
            signed.get("to"),
            new BigInteger(signed.get("value")),
            signed.get("data"),
            Long.parseLong(signed.get("gas"))),
        signed.ids().stream()
            .map(id -> Hash32.fromHex(id.replace(WalletSending.ID_PREFIX, "")))
            .toList(),
        new BigInteger(signed.get("priorityFee")),
        new BigInteger(signed.get("feePerGas")));
  }
}
