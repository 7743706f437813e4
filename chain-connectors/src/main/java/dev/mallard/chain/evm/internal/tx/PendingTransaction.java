package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.Contention;
import dev.mallard.chain.evm.NonceTakenException;
import dev.mallard.chain.evm.NotReplacedException;
import dev.mallard.chain.evm.TransactionClient;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.chain.evm.internal.probe.GasPrice;
import dev.mallard.chain.evm.internal.rpc.SendVerdict;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one transaction of a command from its first broadcast to its receipt. Unlike a delivery,
 * it must not execute twice, so it never moves to another nonce.
 */
public final class PendingTransaction {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  /**
   * The number of refused broadcasts after which a command stops waiting for its transaction. It
   * keeps waiting if a pool has accepted the transaction, or has reported a conflict over its
   * nonce.
   */
  private static final int REFUSALS_MAX = 5;

  /**
   * How long to wait until a block with a competing transaction is final. Ethereum finalizes a
   * block after 13 to 19 minutes.
   */
  private static final Duration FINALITY_TIMEOUT = Duration.ofMinutes(30);

  private final TransactionSender sender;
  private final SenderAccount account;
  private final long nonce;
  private final TransactionTemplate template;
  private final Consumer<SenderAccount.Signed> beforeSending;

  /**
   * The hashes of all signed versions of the transaction; each fee change makes a new version. The
   * set stays small, because resending ends at the command's timeout.
   */
  private final Set<Hash32> hashes = new LinkedHashSet<>();

  private GasPrice price;
  private Fees fees;
  private State state = State.UNSENT;
  private int refusals;

  /**
   * Whether a pool has ever held this transaction, with any fees, in this or an earlier run of the
   * command.
   */
  private boolean wasPooled;

  private String status = "";

  /**
   * The error message of the last broadcast that was refused because the nonce was already mined or
   * in the pool; null if there was none.
   */
  private @Nullable String nonceRefusal;

  private enum State {
    /** The transaction has not been broadcast yet. */
    UNSENT,
    /** The transaction has been broadcast, but no pool is known to hold it. */
    IN_DOUBT,
    /** A pool has accepted the transaction, with its original or a bumped fee. */
    ACCEPTED
  }

  public PendingTransaction(
      TransactionSender sender,
      SenderAccount account,
      long nonce,
      TransactionTemplate template,
      GasPrice price,
      Consumer<SenderAccount.Signed> beforeSending) {
    this.sender = sender;
    this.account = account;
    this.nonce = nonce;
    this.template = template;
    this.price = price;
    this.fees = sender.suggest(price);
    this.beforeSending = beforeSending;
  }

  /** Signs the transaction with the currently suggested fees, and sends nothing. */
  public SenderAccount.Signed sign() throws ChainUnavailableException {
    price = sender.affordable(price, account, template);
    return account.sign(template, nonce, sender.suggest(price), sender.isLegacy(price));
  }

  /** Like {@link #sign}, with fees that replace a pooled transaction; empty if they cannot rise. */
  public Optional<SenderAccount.Signed> outbid(Fees pooled) throws ChainUnavailableException {
    Optional<Fees> higher = sender.raise(pooled, price);
    return higher.isEmpty()
        ? Optional.empty()
        : Optional.of(account.sign(template, nonce, higher.get(), sender.isLegacy(price)));
  }

  /**
   * Resumes a transaction that was signed earlier, in one or more versions with different fees. The
   * first broadcast repeats the newest version. If a pool holds that version and its fees are below
   * the current price, the first broadcast raises the fees instead.
   */
  public void continueFrom(
      List<Hash32> versions, Fees newest, TransactionClient.Progress progress) {
    hashes.addAll(versions);
    fees = newest;
    wasPooled = progress == TransactionClient.Progress.POOLED;
    state =
        switch (progress) {
          case UNSENT -> State.UNSENT;
          case IN_DOUBT -> State.IN_DOUBT;
          case POOLED -> sender.isSufficient(fees, price) ? State.IN_DOUBT : State.ACCEPTED;
        };
  }

  /**
   * Broadcasts the transaction and waits until it is mined, resending it with fee bumps as needed.
   * See {@link TransactionClient#transact} for the exceptions.
   */
  public SubmissionStatus.Mined await(
      TransactionLookup lookup, NonceCheck nonces, Contention contention, TimedWait wait)
      throws IOException {
    NonceCheck recent = nonces.withoutFinality();
    Duration sentAt = NonceQueue.BLOCKS_TIMEOUT.negated();
    do {
      Duration interval = state == State.ACCEPTED ? NonceQueue.BLOCKS_TIMEOUT : RETRY_INTERVAL;
      Optional<IOException> rejection = Optional.empty();
      if (state == State.UNSENT || wait.elapsed().minus(sentAt).compareTo(interval) >= 0) {
        wasPooled |= state == State.ACCEPTED;
        rejection = broadcast(/* outbids= */ contention == Contention.URGENT && !wasPooled);
        sentAt = wait.elapsed();
      }
      try {
        TransactionLookup.Status lookupResult = lookup.find(List.copyOf(hashes));
        if (lookupResult.mined().isPresent()) {
          return lookupResult.mined().get();
        }
        state = lookupResult.isPooled() ? State.ACCEPTED : state;
        if (rejection.isPresent() && !lookupResult.isPooled()) {
          throw rejection.get();
        }
        if (contention != Contention.ONCE && !lookupResult.isPooled()) {
          checkRecentBlocks(recent, contention, wait);
        }
        if (nonceRefusal != null && nonces.isTakenByAnother(hashes)) {
          throw new NonceTakenException(nonceRefusal);
        }
      } catch (ChainUnavailableException unreachable) {
        status = String.valueOf(unreachable.getMessage());
      }
    } while (isWorthWaiting() && wait.pause(status));
    if (hashes.isEmpty()) {
      throw new IOException(status);
    }
    throw new UnconfirmedException(names(hashes), status);
  }

  /**
   * Checks whether another transaction has used the nonce, in a block that need not be final. If
   * so, throws {@link NonceTakenException}, or for {@link Contention#AWAIT_FINALITY} extends the
   * wait so that the block can become final.
   */
  private void checkRecentBlocks(NonceCheck recent, Contention contention, TimedWait wait)
      throws ChainUnavailableException, NonceTakenException {
    if (!recent.isTakenByAnother(hashes)) {
      return;
    }
    nonceRefusal =
        "another program, perhaps this account's own node, has used nonce " + nonce + ": try again";
    if (contention != Contention.AWAIT_FINALITY) {
      throw new NonceTakenException(nonceRefusal);
    }
    status = "another transaction has used nonce " + nonce + "; waiting until its block is final";
    wait.extendTo(FINALITY_TIMEOUT);
  }

  /**
   * Returns the exception for a refused broadcast: an {@link UnconfirmedException} if the
   * transaction may still be mined, and otherwise a plain {@code IOException}. It may still be
   * mined if the chain node retries refused transactions, or if an earlier version with other fees
   * was broadcast.
   *
   * @param versions the hashes of all versions that were broadcast
   */
  public static IOException refusal(TransactionSender.Broadcast sent, Set<Hash32> versions) {
    if (versions.size() == 1 && SendVerdict.isFinalRejection(sent.response())) {
      return new IOException(sent.refusal());
    }
    return new UnconfirmedException(
        names(versions), sent.refusal() + ". Some chain nodes retry a refused transaction");
  }

  private static String names(Set<Hash32> versions) {
    return versions.stream().map(Hash32::toHex).collect(Collectors.joining(" or "));
  }

  private boolean isWorthWaiting() {
    return state == State.ACCEPTED || nonceRefusal != null || refusals < REFUSALS_MAX;
  }

  /**
   * Broadcasts the transaction. If this is the first broadcast and the pool refuses it because of
   * its fee, size or type, or the sender's balance, returns the exception with which to stop
   * waiting.
   *
   * @param outbids whether to replace a pooled transaction that has the nonce
   */
  private Optional<IOException> broadcast(boolean outbids) {
    boolean isFirst = state == State.UNSENT;
    try {
      if (isFirst) {
        price = sender.affordable(price, account, template);
        fees = hashes.isEmpty() ? sender.suggest(price) : fees;
      } else if (state == State.ACCEPTED) {
        price = sender.affordable(sender.price().withMinimum(), account, template);
        fees = sender.raiseAfterTimeout(fees, price).orElse(fees);
      }
      TransactionSender.Broadcast sent =
          sender.send(account, template, nonce, fees, price, this::onSigned);
      while (outbids && sent.verdict() == SendVerdict.OUTBID) {
        sent = sendHigherOffer();
      }
      if (sent.verdict() == SendVerdict.ACCEPTED) {
        state = State.ACCEPTED;
        status = "waiting for a block to include it";
        return Optional.empty();
      }
      refusals++;
      status = "the chain node says " + sent.response();
      if (sent.verdict() == SendVerdict.NONCE_USED || sent.verdict() == SendVerdict.OUTBID) {
        nonceRefusal = sent.refusal();
      }
      return isFirst && sent.verdict().isRejection()
          ? Optional.of(refusal(sent, hashes))
          : Optional.empty();
    } catch (NotReplacedException atBound) {
      return Optional.of(atBound);
    } catch (ChainUnavailableException noResponse) {
      status = String.valueOf(noResponse.getMessage());
      return Optional.empty();
    }
  }

  private TransactionSender.Broadcast sendHigherOffer()
      throws ChainUnavailableException, NotReplacedException {
    Fees higher = sender.outbidUnknown(account, template, nonce, fees, price);
    TransactionSender.Broadcast sent =
        sender.send(account, template, nonce, higher, price, this::onSigned);
    // TransactionSender lowers fees that exceed the endpoint's fee cap. If it has done so, raising
    // them again would loop forever.
    boolean isCapped = sent.signed().fees().feePerGas().compareTo(higher.feePerGas()) < 0;
    if (sent.verdict().isRejection() || (isCapped && sent.verdict() == SendVerdict.OUTBID)) {
      throw new NotReplacedException(nonce, higher.feePerGas());
    }
    return sent;
  }

  private void onSigned(SenderAccount.Signed signed) {
    fees = signed.fees();
    state = state == State.UNSENT ? State.IN_DOUBT : state;
    if (hashes.add(signed.hash())) {
      beforeSending.accept(signed);
    }
  }
}
