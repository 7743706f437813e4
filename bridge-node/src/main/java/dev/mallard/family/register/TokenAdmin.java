package dev.mallard.family.register;

import dev.mallard.family.chain.Change;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.token.LocalToken;
import dev.mallard.family.token.TokenId;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.family.token.TokenView;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * One chain's token bridge with an account, which need not be its administrator. It builds calls,
 * and sends nothing.
 */
public interface TokenAdmin {
  /** Returns the bridge's state. The view shares its connection, so callers do not close it. */
  TokenView view();

  default RsmId id() {
    return view().id();
  }

  /** Returns whether the chain has a contract or an asset with this address. */
  boolean exists(BridgeAddress token) throws IOException;

  /** Returns the supply of an original token other than the native one. */
  Supply supply(BridgeAddress token) throws IOException;

  /** Returns the stake of the current validator set, or zero before the first epoch. */
  BigInteger stake() throws IOException;

  /** Plans the binding of a remote token bridge, as the administrator. */
  Plan planPeer(TokenView remote, String description);

  /** Joins plans of this chain and account into one. */
  Plan join(List<Plan> plans);

  /** Returns whether a token can be registered for a chain only once its token bridge is bound. */
  boolean needsPeer();

  /** Chooses the form of a new wrapped token, and fails if this chain can have none. */
  Wrapping wrapping(TokenMetadata original, Supply supply) throws IOException;

  /** Returns the call that creates a wrapped token. */
  Change registerWrapped(TokenId token, Wrapping wrapping, String description);

  /**
   * Returns the call that allows deposits of an original token. Its description gains the remote
   * chain, unless the call serves all chains.
   */
  Change allowDeposits(BridgeAddress token, RsmId remote, String description);

  /** Returns whether the token bridge accepts a limit this high. */
  boolean canStore(Rate rate);

  /** Returns the call that sets the limit on a registered token's transfers from a chain. */
  Change setLimit(LocalToken token, RsmId from, Rate rate, String description);

  /**
   * Prepares the first limit of a token that need not be registered yet.
   *
   * @param form the form that the token has or will have on this chain
   * @param registration this instance's call that registers the token
   */
  FirstLimit firstLimit(TokenId token, RsmId from, Wrapping form, Change registration)
      throws IOException;

  /**
   * Returns the payment that raises the {@link TokenView#freeSlots} to a number, or empty if there
   * are none to raise.
   */
  Optional<Change> provideSlots(RsmId from, long free) throws IOException;

  /** The first rate limit of one token from one chain. */
  interface FirstLimit {
    /**
     * Returns whether a limit was ever set or removed, and fails if the chain's node cannot tell.
     */
    boolean wasEverSet() throws IOException;

    /** Returns the call, which counts as done once any limit is set. */
    Change set(Rate rate, String description);
  }

  /**
   * A token's supply in its smallest unit.
   *
   * @param circulating the amount that is issued now, or zero if that is unknown
   * @param cap the most that can ever exist, if the chain guarantees it
   */
  record Supply(BigInteger circulating, Optional<BigInteger> cap) {
    public static final Supply UNKNOWN = new Supply(BigInteger.ZERO, Optional.empty());
  }
}
