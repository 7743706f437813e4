package dev.mallard.family.validator;

import dev.mallard.family.chain.Currency;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Consumer;

/** A connection to one chain's StakeRegistry. */
public interface ValidatorRegistry extends AutoCloseable {
  /**
   * The balance of a bridge key's account, in the smallest unit.
   *
   * @param locked the minimum balance, which the account cannot spend
   * @param lacksFunds whether the account cannot pay for any transaction
   */
  record KeyBalance(BigInteger spendable, BigInteger locked, boolean lacksFunds) {}

  /**
   * Reads the validator set and its pending changes.
   *
   * @param own a key to include among the members even if the registry does not know it
   */
  EpochOutlook outlook(Optional<BridgeAddress> own) throws IOException;

  /** Returns a bridge key's membership, as the account of {@code owner} can change it. */
  default Membership membership(AccountKey owner, BridgeAddress key) throws IOException {
    return membership(owner, key, Optional.empty(), _ -> {});
  }

  /**
   * Returns a membership whose owner may act for one of the chain's own validators. Its payments
   * may wait for the owner's pending transactions, and report that to {@code progress}.
   */
  Membership membership(
      AccountKey owner,
      BridgeAddress key,
      Optional<AuthorizationFile> authorization,
      Consumer<String> progress)
      throws IOException;

  /** Returns the chain's native token. */
  Currency currency();

  /** Reads the balance from which a key's node pays for its transactions. */
  KeyBalance balance(BridgeAddress key) throws IOException;

  /** Throws if the chain cannot run a bridge, so that nothing is bonded on it. */
  void requireUsable(Consumer<String> warnings) throws IOException;

  /** Throws if the key's attestations for another deployment on this chain could get it slashed. */
  void requireUnused(BridgeAddress key, Consumer<String> progress) throws IOException;

  @Override
  void close();
}
