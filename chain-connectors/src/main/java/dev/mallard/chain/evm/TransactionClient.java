package dev.mallard.chain.evm;

import dev.mallard.chain.SendingProblem;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.internal.probe.GasPrice;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import dev.mallard.chain.evm.internal.rpc.SendVerdict;
import dev.mallard.chain.evm.internal.tx.NonceCheck;
import dev.mallard.chain.evm.internal.tx.PendingTransaction;
import dev.mallard.chain.evm.internal.tx.SenderAccount;
import dev.mallard.chain.evm.internal.tx.TransactionLookup;
import dev.mallard.chain.evm.internal.tx.TransactionSender;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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
  private @Nullable GasPrice price;
  private long priceReadAtNanos;

  TransactionClient(RsmId chain, RpcEndpoint endpoint, ChainProfile profile) {
    this.chain = chain;
    this.endpoint = endpoint;
    this.pool = new RpcPool(chain, List.of(endpoint), RpcLimits.DEFAULT, InstantSource.system());
    this.sender = new TransactionSender(pool, profile.fees(Long.MAX_VALUE), profile);
  }

  /** Returns the maximum fee per gas that a new transaction offers, in wei. */
  public BigInteger feePerGas() throws IOException {
    return sender.suggest(price()).feePerGas();
  }

  /**
   * Returns the maximum fee per gas, in wei, of a transaction that pays {@code eth_gasPrice} as the
   * chain's minimum. It exceeds {@link #feePerGas} where only a replacement pays that minimum.
   */
  public BigInteger feePerGasWithMinimum() throws IOException {
    return sender.suggest(price().withMinimum()).feePerGas();
  }

  /** Returns the highest gas limit that a transaction may have. */
  public long gasMax() throws IOException {
    return sender.gasMax(price());
  }

  /**
   * Broadcasts a transaction and returns its hash, without waiting for inclusion. This is meant for
   * load generators; other callers use {@link #transact}.
   *
   * @throws UnconfirmedException if the endpoint refused the transaction but it may still be mined:
   *     the chain node may retry it, or an earlier version with other fees was broadcast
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
    GasPrice gasPrice = price();
    Optional<SendingProblem> bound = sender.boundProblem(gasPrice);
    if (bound.isPresent()) {
      throw new IOException(bound.get().detail() + ": " + bound.get().remedy());
    }
    SenderAccount account = account(signer);
    return new PendingTransaction(sender, account, nonce, template, gasPrice, beforeSending)
        .await(new TransactionLookup(pool), new NonceCheck(pool, account.address(), nonce), wait);
  }

  private SenderAccount account(TransactionSigner signer) {
    return new SenderAccount(chain.value(), signer);
  }

  private synchronized GasPrice price() throws IOException {
    if (price == null || System.nanoTime() - priceReadAtNanos > PRICE_LIFETIME.toNanos()) {
      try {
        price = RpcRetry.run(() -> GasPrice.read(endpoint));
      } catch (EndpointFaultException fault) {
        throw new IOException(endpoint.name() + ": " + fault.getMessage(), fault);
      }
      priceReadAtNanos = System.nanoTime();
    }
    return price;
  }
}
