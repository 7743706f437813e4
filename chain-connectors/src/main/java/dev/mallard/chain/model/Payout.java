package dev.mallard.chain.model;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;

/**
 * A delayed payment of an incoming transfer or of a refund, as one RPC endpoint shows it. It waits
 * in a TokenBridge or in a token route, and may stem from a forged entry.
 *
 * <p>On an EVM chain, the contract's state does not say which transfer a payout belongs to, and
 * reading its {@code cause} takes a further call. A caller that needs those fields reads them, and
 * adds them with the {@code with} methods.
 *
 * @param chain the chain on which the payout waits
 * @param key the payout's key in its contract
 * @param transfer the transfer's ID, if users name the payout by that and not by its key
 * @param remote the chain whose entry caused the payout
 * @param index the transfer's index in the stream from {@code remote} or, for a refund, in the
 *     stream to it; 0 if it was not read
 * @param token the token's address on this chain; zero for the native token
 * @param amount in the token's smallest unit on this chain
 * @param owner the recipient in the chain's notation
 * @param readyAt when the rate limit's delay ends, if one applied. See also {@link #dueAt}
 * @param route the route that holds the payout; empty for the TokenBridge
 * @param cause the hash of the entry that caused the payout; zero if it was not read
 * @param delivery the Inbox transaction that caused the payout; empty if it was not requested, or
 *     the RPC did not return its log
 */
public record Payout(
    RsmId chain,
    BigInteger key,
    Optional<MessageId> transfer,
    long remote,
    long index,
    BridgeAddress token,
    BigInteger amount,
    BridgeAddress recipient,
    String owner,
    Optional<Instant> readyAt,
    Optional<BridgeAddress> route,
    Hash32 cause,
    Optional<Delivery> delivery) {

  /**
   * The Inbox transaction that delivered the entry which caused a token route's payout. It only
   * says where to look for that entry on the source chain, and does not prove that the source sent
   * it.
   *
   * @param transfer the transfer that is paid or refunded
   * @param firstEntry the lowest index that the causing entry can have
   * @param lastEntry the highest index that the causing entry can have. It differs from {@code
   *     firstEntry} only for a refund, whose log does not name that entry
   */
  public record Delivery(
      MessageId transfer, long firstEntry, long lastEntry, long block, Instant time) {

    /**
     * The widest accepted range of entry indexes, which bounds the search for the causing entry. It
     * is more entries than one delivery has the gas to execute.
     */
    private static final int ENTRIES_MAX = 1 << 16;

    /** Rejects a range of entry indexes that no real delivery can have. */
    public Delivery {
      if (firstEntry < 1 || lastEntry < firstEntry || lastEntry - firstEntry >= ENTRIES_MAX) {
        throw new IllegalArgumentException("it returned an impossible delivery");
      }
    }
  }

  /** Converts a contract's release time, which is zero if no rate limit applied. */
  public static Optional<Instant> readyAtOf(long seconds) {
    return Optional.of(Math.min(seconds, UnixTime.SECONDS_MAX))
        .filter(capped -> capped > 0)
        .map(Instant::ofEpochSecond);
  }

  /**
   * Returns a copy with {@link #index} and {@link #transfer} set to the values that the caller has
   * read from a log.
   */
  public Payout withTransfer(long loggedIndex, Optional<MessageId> id) {
    return with(id, loggedIndex, cause, delivery);
  }

  public Payout withCause(Hash32 entry) {
    return with(transfer, index, entry, delivery);
  }

  public Payout withDelivery(Optional<Delivery> found) {
    return with(transfer, index, cause, found);
  }

  private Payout with(Optional<MessageId> id, long at, Hash32 entry, Optional<Delivery> by) {
    return new Payout(
        chain, key, id, remote, at, token, amount, recipient, owner, readyAt, route, entry, by);
  }

  /**
   * Returns the payout's key as a {@code long}. This is for EVM chains, where each contract numbers
   * its payouts from 1.
   */
  public long id() {
    return key.longValueExact();
  }

  /**
   * Returns whether the payout waits for its token route's verifier, the account that confirms that
   * the source really sent a transfer. No passing of time makes such a payout due.
   */
  public boolean awaitsVerifier() {
    return route.isPresent() && readySeconds().longValue() == TransferDelay.AWAITS_VERIFIER_SECONDS;
  }

  /**
   * Returns the time from which the payout can be released, unless it is paused. That time is
   * {@link Instant#EPOCH} if no rate limit delays it. Returns empty while the payout {@linkplain
   * #awaitsVerifier awaits the route's verifier}.
   */
  public Optional<Instant> dueAt() {
    return awaitsVerifier() ? Optional.empty() : readyAt.or(() -> Optional.of(Instant.EPOCH));
  }

  /**
   * Returns the payout's key as text, followed by the transfer's ID if {@link #delivery} is known.
   */
  public String describe() {
    return key + delivery.map(known -> " (transfer " + known.transfer() + ")").orElse("");
  }

  /**
   * Returns the name by which a user refers to the payout in a command: the transfer's ID if it is
   * set, and otherwise the key.
   */
  public String name() {
    return transfer.map(MessageId::toString).orElseGet(key::toString);
  }

  public Optional<BigInteger> number() {
    return transfer.isPresent() ? Optional.empty() : Optional.of(key);
  }

  /** Returns {@link #readyAt} in seconds since 1970, or zero if no rate limit applied. */
  public BigInteger readySeconds() {
    return BigInteger.valueOf(readyAt.map(Instant::getEpochSecond).orElse(0L));
  }

  /** Restricts a search to the payouts that one remote chain, or one transfer, has caused. */
  public record Selection(Optional<RsmId> remote, Optional<MessageId> transfer) {
    public static final Selection ALL = new Selection(Optional.empty(), Optional.empty());

    public static Selection from(RsmId remote) {
      return new Selection(Optional.of(remote), Optional.empty());
    }

    /**
     * Selects the payouts that one transfer has caused on the given chain: its refunds if that
     * chain is the transfer's source, and otherwise the payment to its recipient.
     */
    public static Selection of(RsmId chain, MessageId transfer) {
      StreamId stream = transfer.stream();
      RsmId remote = chain.equals(stream.source()) ? stream.destination() : stream.source();
      return new Selection(Optional.of(remote), Optional.of(transfer));
    }
  }
}
