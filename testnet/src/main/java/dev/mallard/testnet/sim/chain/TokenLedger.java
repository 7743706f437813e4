package dev.mallard.testnet.sim.chain;

import java.util.ArrayList;
import java.util.List;

/**
 * The token balances on one chain: the total in accounts, the amount locked by outgoing transfers,
 * and the amount minted for incoming transfers. Every change is recorded as a {@link Posting}, so
 * that a reorg can undo it exactly.
 */
public final class TokenLedger {
  /** The total account balance before any transfer. */
  public static final long INITIAL_BALANCE = 1L << 60;

  /** The kind of a balance change. */
  public enum Kind {
    /** Tokens are locked from an account for an outgoing entry. */
    LOCKED,
    /** Tokens are minted to an account for an incoming entry. */
    MINTED,
    /** The tokens locked for an outgoing entry are returned to the account. */
    REFUNDED
  }

  /**
   * One change of the balances.
   *
   * @param index the index of the entry that caused it: in the outgoing stream for LOCKED and
   *     REFUNDED, in the incoming stream for MINTED
   */
  public record Posting(Kind kind, long index, long amount) {}

  /** Receives the balance changes of a {@link TokenLedger}. */
  public interface Listener {
    /** Called when a balance change is applied, or is undone by a reorg or a revert. */
    void onPosting(Posting posting, boolean isUndone);
  }

  private final List<Posting> postings = new ArrayList<>();
  private final List<Listener> listeners = new ArrayList<>(2);
  private long accounts = INITIAL_BALANCE;
  private long locked;
  private long minted;

  /** Returns the total balance of all accounts. */
  public long accounts() {
    return accounts;
  }

  /** Returns the amount that was locked and not refunded. */
  public long locked() {
    return locked;
  }

  /** Returns the amount minted on this chain. */
  public long minted() {
    return minted;
  }

  /** Locks tokens for an outgoing entry. */
  public void lock(long index, long amount) {
    post(new Posting(Kind.LOCKED, index, amount));
  }

  /** Mints tokens for an incoming entry. */
  public void mint(long index, long amount) {
    post(new Posting(Kind.MINTED, index, amount));
  }

  /** Refunds the tokens locked for an outgoing entry. */
  public void refund(long index, long amount) {
    post(new Posting(Kind.REFUNDED, index, amount));
  }

  void addListener(Listener listener) {
    for (Posting posting : postings) {
      listener.onPosting(posting, false);
    }
    listeners.add(listener);
  }

  int mark() {
    return postings.size();
  }

  void undoTo(int mark) {
    while (postings.size() > mark) {
      apply(postings.removeLast(), true);
    }
  }

  private void post(Posting posting) {
    postings.add(posting);
    apply(posting, false);
  }

  private void apply(Posting posting, boolean isUndone) {
    long amount = isUndone ? -posting.amount() : posting.amount();
    switch (posting.kind()) {
      case LOCKED -> {
        accounts -= amount;
        locked += amount;
      }
      case MINTED -> {
        accounts += amount;
        minted += amount;
      }
      case REFUNDED -> {
        accounts += amount;
        locked -= amount;
      }
    }
    for (Listener listener : listeners) {
      listener.onPosting(posting, isUndone);
    }
  }
}
