package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SendingProblem;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.internal.probe.GasPrice;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import dev.mallard.chain.evm.internal.rpc.SendVerdict;
import dev.mallard.chain.evm.internal.tx.AnvilQueue;
import dev.mallard.chain.evm.internal.tx.Fees;
import dev.mallard.chain.evm.internal.tx.NonceCheck;
import dev.mallard.chain.evm.internal.tx.PendingTransaction;
import dev.mallard.chain.evm.internal.tx.SenderAccount;
import dev.mallard.chain.evm.internal.tx.TransactionLookup;
import dev.mallard.chain.evm.internal.tx.TransactionSender;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.web3j.utils.Numeric;

/**
 * Sends the transactions of CLI commands. It uses the same {@link TransactionSender} logic as a
 * node.
 */
public final class TransactionClient {
  /** How long a gas price is cached. */
  private static final Duration PRICE_LIFETIME = Duration.ofSeconds(5);

  private final RsmId chain;
  private final RpcEndpoint endpoint;
  private final RpcPool pool;
  private final TransactionSender sender;
  private final AnvilQueue anvilQueue;
  private @Nullable GasPrice price;
  private long priceReadAtNanos;

  TransactionClient(RsmId chain, RpcEndpoint endpoint, ChainProfile profile) {
    this.chain = chain;
    this.endpoint = endpoint;
    this.pool = new RpcPool(chain, List.of(endpoint), RpcLimits.DEFAULT, InstantSource.system());
    this.sender = new TransactionSender(pool, profile.fees(Long.MAX_VALUE), profile);
    this.anvilQueue = new AnvilQueue(endpoint);
  }

  /** Returns the maximum fee per gas that a new transaction offers, in wei. */
  public BigInteger feePerGas() throws IOException {
    return sender.suggest(price()).feePerGas();
  }

  /**
   * Returns the maximum fee per gas, in wei, of a transaction that treats {@code eth_gasPrice} as
   * the chain's minimum price. The result exceeds {@link #feePerGas} if that price is so high that
   * a new transaction ignores it, and only the replacement of a stalled transaction pays it.
   */
  public BigInteger feePerGasWithMinimum() throws IOException {
    return sender.suggest(price().withMinimum()).feePerGas();
  }

  /** Returns whether the chain's blocks have a base fee (EIP-1559). */
  public boolean hasBaseFee() throws IOException {
    return price().hasBaseFee();
  }

  /** Returns the highest gas limit that a transaction may have. */
  public long gasMax() throws IOException {
    return sender.gasMax(price());
  }

  /**
   * Broadcasts a transaction and returns its hash, without waiting for inclusion. This is meant for
   * load generators; other callers use {@link #transact}. On anvil, calls for one account must not
   * overlap, because freeing a stuck transaction clears that account's pool.
   *
   * @throws UnconfirmedException if the endpoint refused the transaction but it may still be mined:
   *     the chain node may retry it, or an earlier version with other fees was broadcast; or if it
   *     was stuck in anvil's pool and could not be resubmitted
   */
  public Hash32 send(TransactionSigner signer, long nonce, TransactionTemplate template)
      throws IOException {
    GasPrice gasPrice = price();
    Set<Hash32> versions = new LinkedHashSet<>();
    TransactionSender.Broadcast sent =
        sender.send(
            account(signer),
            template,
            nonce,
            sender.suggest(gasPrice),
            gasPrice,
            signed -> versions.add(signed.hash()));
    if (sent.verdict() != SendVerdict.ACCEPTED) {
      throw PendingTransaction.refusal(sent, versions);
    }
    anvilQueue.resubmitIfStuck(signer.address(), sent.signed());
    return sent.signed().hash();
  }

  /**
   * Sends a transaction and waits until a block includes it. If it stalls, it is sent again with a
   * higher fee. All these versions use the same nonce, so at most one version is mined.
   *
   * @param beforeSending receives the hash of each version before it is broadcast
   * @throws NonceTakenException if another, finalized transaction has used the nonce
   * @throws UnconfirmedException if the transaction may still be mined; after any other exception
   *     it cannot be
   */
  public SubmissionStatus.Mined transact(
      TransactionSigner signer,
      long nonce,
      TransactionTemplate template,
      Consumer<Hash32> beforeSending,
      TimedWait wait)
      throws IOException {
    requirePayable();
    return await(
        pending(signer, nonce, template, signed -> beforeSending.accept(signed.hash())),
        signer,
        nonce,
        Contention.ONCE,
        wait);
  }

  /**
   * The signed versions of one transaction, which differ only in their fees.
   *
   * @param hashes the hashes of all versions
   * @param priorityFee the newest version's tip, in wei per gas
   * @param feePerGas the newest version's maximum fee, in wei per gas
   */
  public record Versions(
      long nonce,
      TransactionTemplate template,
      List<Hash32> hashes,
      BigInteger priorityFee,
      BigInteger feePerGas) {
    /** Copies the hashes. */
    public Versions {
      hashes = List.copyOf(hashes);
    }
  }

  /** The broadcast state of a signed transaction, over all its {@link Versions}. */
  public enum Progress {
    /** The transaction has not been broadcast, with any fees. */
    UNSENT,
    /** The transaction, or a replacement with other fees, may have been broadcast. */
    IN_DOUBT,
    /** The chain node's pool holds the transaction, or a replacement with other fees. */
    POOLED
  }

  /** Signs a transaction at the current fees, and sends nothing. */
  public Versions sign(TransactionSigner signer, long nonce, TransactionTemplate template)
      throws IOException {
    requirePayable();
    try {
      SenderAccount.Signed signed = pending(signer, nonce, template, _ -> {}).sign();
      return versions(template, List.of(signed.hash()), signed);
    } catch (ChainUnavailableException unavailable) {
      throw new IOException(unavailable.getMessage(), unavailable);
    }
  }

  /**
   * Like {@link #transact}, for a transaction that this or an earlier process has already signed.
   * Unless {@code progress} is {@link Progress#UNSENT}, the transaction may still be mined after
   * any exception other than a {@link NonceTakenException}.
   *
   * @param beforeReplacing receives all versions before a new one is broadcast, and may throw to
   *     prevent that
   */
  public SubmissionStatus.Mined complete(
      TransactionSigner signer,
      Versions signed,
      Progress progress,
      Consumer<Versions> beforeReplacing,
      TimedWait wait)
      throws IOException {
    return complete(signer, signed, progress, Contention.ONCE, beforeReplacing, wait);
  }

  /**
   * Sends an already signed transaction and waits until a block includes it. {@code contention}
   * determines what happens if another transaction of the account has the same nonce.
   *
   * @throws NotReplacedException if {@code contention} is {@link Contention#URGENT}, and no allowed
   *     fee replaces the other transaction
   */
  public SubmissionStatus.Mined complete(
      TransactionSigner signer,
      Versions signed,
      Progress progress,
      Contention contention,
      Consumer<Versions> beforeReplacing,
      TimedWait wait)
      throws IOException {
    List<Hash32> hashes = new ArrayList<>(signed.hashes());
    PendingTransaction pending =
        pending(
            signer,
            signed.nonce(),
            signed.template(),
            next -> {
              hashes.add(next.hash());
              beforeReplacing.accept(versions(signed.template(), hashes, next));
            });
    pending.continueFrom(
        signed.hashes(), new Fees(signed.priorityFee(), signed.feePerGas()), progress);
    return await(pending, signer, signed.nonce(), contention, wait);
  }

  /**
   * Returns the status of a transaction, by looking up the hashes of all its signed versions.
   * {@code Dropped} means only that this chain node knows none of them.
   */
  public SubmissionStatus status(Versions signed) throws IOException {
    try {
      TransactionLookup.Status found = new TransactionLookup(pool).find(signed.hashes());
      if (found.mined().isPresent()) {
        return found.mined().get();
      }
      return found.isPooled()
          ? new SubmissionStatus.Pending(
              new Submission.Sent(signed.hashes().getLast(), signed.nonce()))
          : new SubmissionStatus.Dropped();
    } catch (ChainUnavailableException unavailable) {
      throw new IOException(unavailable.getMessage(), unavailable);
    }
  }

  /**
   * Like {@link #sign}, but uses the nonce of a pooled transaction, and fees that are high enough
   * to replace it. Returns empty if gas is free, or if those fees would exceed the maximum fee.
   */
  public Optional<Versions> outbid(
      TransactionSigner signer, Versions pooled, TransactionTemplate template) throws IOException {
    requirePayable();
    return pending(signer, pooled.nonce(), template, _ -> {})
        .outbid(new Fees(pooled.priorityFee(), pooled.feePerGas()))
        .map(signed -> versions(template, List.of(signed.hash()), signed));
  }

  /**
   * Returns the refused transaction with higher fees, with which to try again to replace a pooled
   * transaction that has the same nonce. This serves an urgent call whose external wallet
   * broadcasts it. Signs nothing, so the hashes are unchanged.
   *
   * @param error the chain node's error message, as the wallet has passed it on
   * @return empty unless the error says that a pooled transaction has the nonce
   * @throws NotReplacedException if the maximum fee or the balance allows no higher fees
   */
  public Optional<Versions> nextOffer(TransactionSigner signer, Versions refused, String error)
      throws IOException {
    if (SendVerdict.of(new RpcResponse.Failure(0, error, "")) != SendVerdict.OUTBID) {
      return Optional.empty();
    }
    Fees fees = new Fees(refused.priorityFee(), refused.feePerGas());
    Fees higher =
        sender.outbidUnknown(account(signer), refused.template(), refused.nonce(), fees, price());
    return Optional.of(
        new Versions(
            refused.nonce(),
            refused.template(),
            refused.hashes(),
            higher.priorityFee(),
            higher.feePerGas()));
  }

  /** The transaction that has used a given nonce of an account in a finalized block. */
  public record NonceUse(Hash32 hash, TransactionTemplate call) {
    /** Returns whether this transaction has the recipient, value and input of the given call. */
    public boolean makes(TransactionTemplate other) {
      return call.to().equalsIgnoreCase(other.to())
          && call.value().equals(other.value())
          && Numeric.cleanHexPrefix(call.data())
              .equalsIgnoreCase(Numeric.cleanHexPrefix(other.data()));
    }
  }

  /**
   * Returns the finalized transaction that has used a nonce; empty if the node does not show one.
   *
   * @param checkpoint a block shortly after which the nonce was probably used
   */
  public Optional<NonceUse> findNonce(BridgeAddress account, long nonce, long checkpoint) {
    try {
      return new NonceCheck(pool, account, nonce).findSince(checkpoint);
    } catch (ChainUnavailableException notShown) {
      return Optional.empty();
    }
  }

  /** Returns whether the node shows that the block with the given number is final. */
  public boolean isFinal(long block) {
    try {
      return block <= pool.read("the finalized block", NonceCheck::finalizedNumber);
    } catch (ChainUnavailableException notShown) {
      return false;
    }
  }

  private static Versions versions(
      TransactionTemplate template, List<Hash32> hashes, SenderAccount.Signed newest) {
    return new Versions(
        newest.nonce(), template, hashes, newest.fees().priorityFee(), newest.fees().feePerGas());
  }

  private void requirePayable() throws IOException {
    Optional<SendingProblem> bound = sender.boundProblem(price());
    if (bound.isPresent()) {
      throw new IOException(bound.get().detail() + ": " + bound.get().remedy());
    }
  }

  private PendingTransaction pending(
      TransactionSigner signer,
      long nonce,
      TransactionTemplate template,
      Consumer<SenderAccount.Signed> beforeSending)
      throws IOException {
    return new PendingTransaction(sender, account(signer), nonce, template, price(), beforeSending);
  }

  private SubmissionStatus.Mined await(
      PendingTransaction pending,
      TransactionSigner signer,
      long nonce,
      Contention contention,
      TimedWait wait)
      throws IOException {
    return pending.await(
        new TransactionLookup(pool),
        new NonceCheck(pool, signer.address(), nonce),
        contention,
        wait);
  }

  private SenderAccount account(TransactionSigner signer) {
    return new SenderAccount(chain.value(), signer);
  }

  private synchronized GasPrice price() throws IOException {
    if (price == null || System.nanoTime() - priceReadAtNanos > PRICE_LIFETIME.toNanos()) {
      try {
        price = RpcRetry.run(() -> GasPrice.read(endpoint));
      } catch (EndpointFaultException fault) {
        throw endpoint.named(fault);
      }
      priceReadAtNanos = System.nanoTime();
    }
    return price;
  }
}
