package dev.mallard.chain.model;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;

/**
 * An arrival or a refund that waits in a TokenBridge or in a token route.
 *
 * @param key the payout's key in its contract
 * @param transfer the transfer's ID, if users name the payout by that and not by its key
 * @param index the transfer's index in the stream from {@code remote} or, for a refund, in the
 *     stream to it
 * @param token the token's address on this chain; zero for the native token
 * @param amount in the token's smallest unit on this chain
 * @param owner the recipient in the chain's notation
 * @param readyAt when the rate limit's delay ends, if one applied
 * @param route the route that holds the payout; empty for the TokenBridge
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
    Optional<BridgeAddress> route) {
  /** Creates a payout of the TokenBridge. */
  public Payout(
      RsmId chain,
      BigInteger key,
      Optional<MessageId> transfer,
      long remote,
      long index,
      BridgeAddress token,
      BigInteger amount,
      BridgeAddress recipient,
      String owner,
      Optional<Instant> readyAt) {
    this(
        chain,
        key,
        transfer,
        remote,
        index,
        token,
        amount,
        recipient,
        owner,
        readyAt,
        Optional.empty());
  }

  /** Returns whether only the confirmation of a route's verifier can make the payout due. */
  public boolean awaitsVerifier() {
    return route.isPresent() && readySeconds().longValue() == TransferDelay.AWAITS_VERIFIER_SECONDS;
  }

  /** Returns the name by which commands take the payout. */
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

  public String describeObstacle(String chainLabel, String obstacle) {
    return "Payout " + name() + " on " + chainLabel + " cannot be released: " + obstacle + ".";
  }

  /** Restricts a search to the payouts that one remote chain, or one transfer, has caused. */
  public record Selection(Optional<RsmId> remote, Optional<MessageId> transfer) {
    public static final Selection ALL = new Selection(Optional.empty(), Optional.empty());

    public static Selection from(RsmId remote) {
      return new Selection(Optional.of(remote), Optional.empty());
    }

    /** Selects a transfer's refunds if the chain is its source, and otherwise its arrival. */
    public static Selection of(RsmId chain, MessageId transfer) {
      StreamId stream = transfer.stream();
      RsmId remote = chain.equals(stream.source()) ? stream.destination() : stream.source();
      return new Selection(Optional.of(remote), Optional.of(transfer));
    }
  }
}
