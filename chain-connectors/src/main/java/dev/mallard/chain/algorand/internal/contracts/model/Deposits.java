package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes32;

/**
 * The storage deposits that the applications require, in microALGO. An application refunds any
 * overpayment, except for a bond's deposit, where the excess counts as stake.
 */
public final class Deposits {
  /** The minimum balance of an account. */
  public static final long ACCOUNT = 100_000;

  /** The size of a box name that consists of a prefix and a number. */
  private static final int NAME_BYTES = 1 + Long.BYTES;

  public static final long PAGE = box(NAME_BYTES + Long.BYTES + Page.LAYOUT.headSize());
  public static final long BOND = box(1 + BridgeAddress.ADDRESS_BYTES + Bond.LAYOUT.headSize());
  public static final long KEPT_ENTRY = box(1 + Hash32.HASH_BYTES);
  public static final long ACCUMULATOR = box(NAME_BYTES + Long.BYTES + Hash32.HASH_BYTES);

  /**
   * The deposit for an outgoing stream's boxes, and in advance for 16 boxes of incoming entries
   * that wait for a retry or a refund claim.
   */
  public static final long STREAM =
      box(NAME_BYTES + StreamBox.LAYOUT.headSize())
          + box(NAME_BYTES + Long.BYTES * StoredTable.VALIDATORS_MAX)
          + 16 * KEPT_ENTRY;

  /**
   * The deposit for the record of a sent transfer, or for the storage of one delayed payout of an
   * incoming transfer.
   */
  public static final long RECORD =
      box(1 + BridgeAddress.ADDRESS_BYTES + TransferBox.LAYOUT.headSize());

  /** The largest deposit that registering another chain's TokenBridge can need. */
  public static final long PEER = ACCOUNT + box(NAME_BYTES + PeerBox.LAYOUT.headSize());

  /** The most that registering a token can need. */
  public static final long TOKEN =
      Transaction.ASSET_DEPOSIT
          + box(1 + Origin.BYTES + TokenBox.LAYOUT.headSize())
          + box(1 + Origin.BYTES + Long.BYTES + RouteBox.LAYOUT.headSize());

  private Deposits() {}

  /**
   * Returns the deposit for connecting a source chain to the Inbox. It includes {@link #ACCOUNT},
   * which only the first source needs, and which the Inbox refunds for later ones.
   */
  public static long source(long pages) {
    return ACCOUNT
        + box(NAME_BYTES + SourceBox.LAYOUT.headSize())
        + box(NAME_BYTES + StoredTable.size(StoredTable.VALIDATORS_MAX))
        + box(NAME_BYTES + Hash32.HASH_BYTES * SourceBox.RECENT_ENTRIES)
        + pages * PAGE;
  }

  public static long registry(long validatorsMax) {
    return ACCOUNT
        + box(1 + Candidate.LAYOUT.headSize() * validatorsMax)
        + box(1 + RegistryState.LAYOUT.headSize());
  }

  /** Returns the deposit for an epoch's validator set, which {@code forget_table} returns. */
  public static long table(long validators) {
    return box(NAME_BYTES + Bytes32.SIZE + StoredTable.size(validators));
  }

  /** Returns the minimum balance that a box locks. */
  public static long box(long nameAndValueBytes) {
    return 2_500 + 400 * nameAndValueBytes;
  }
}
