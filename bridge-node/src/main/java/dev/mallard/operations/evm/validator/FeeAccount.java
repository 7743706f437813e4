package dev.mallard.operations.evm.validator;

import static dev.mallard.chain.evm.ContractsFeature.DELIVERY_FEES;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.validator.EpochFees;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads and claims the fees that a remote chain's Outbox holds for one bridge key. */
public final class FeeAccount {
  /**
   * The approximate gas of the first {@code payFees} call for an epoch, at the gas costs of the
   * Prague fork.
   */
  private static final long CLAIM_GAS = 100_000;

  /** The number of epochs that are read concurrently. */
  private static final int EPOCHS_AT_ONCE = 8;

  /**
   * The most epochs without fees that are read at one block before moving to the newest block,
   * because the RPC may soon prune the older block's state.
   */
  private static final int EPOCHS_PER_BLOCK = 16 * EPOCHS_AT_ONCE;

  /** The maximum number of validators in a set, the Inbox's {@code VALIDATORS_MAX}. */
  private static final int VALIDATORS_MAX = 700;

  private final DeployedChain remote;
  private final InboxReader inbox;
  private final OutboxReader outbox;
  private final boolean paysDeliveries;
  private final BigInteger localChain;
  private final BridgeAddress key;

  /**
   * The key's index in the validator set that was searched last, or the index that it would have
   * there. The next search starts there, because the index rarely moves far between epochs.
   */
  private volatile int lastIndex;

  /**
   * Opens a key's fee account.
   *
   * @param remote the chain on which senders paid the fees
   * @param localChain the chain that the key validates
   */
  public FeeAccount(DeployedChain remote, RsmId localChain, BridgeAddress key) throws IOException {
    this.remote = remote;
    this.inbox = remote.inboxReader();
    this.outbox = remote.outboxReader();
    this.localChain = BigInteger.valueOf(localChain.value());
    this.key = key;
    this.paysDeliveries = remote.version().has(DELIVERY_FEES);
  }

  /**
   * Returns the fees of each epoch in {@code first..last} in which the key has earned any, in
   * order.
   */
  public List<EpochFees> read(long first, long last) throws IOException {
    List<EpochFees> earned = new ArrayList<>();
    ContractsVersion version = remote.version();
    FeeAccount pinned = this;
    int earnedAtPin = 0;
    for (long done = 0; done <= last - first; done += EPOCHS_AT_ONCE) {
      // The reads are pinned to a block, because a read at a fixed block costs one RPC call, and a
      // read of the newest state costs two.
      if (done % EPOCHS_PER_BLOCK == 0 || earned.size() > earnedAtPin) {
        pinned = pinned.at(PinnedChain.newest(remote.file(), remote.chain(), version));
        earnedAtPin = earned.size();
      }
      FeeAccount account = pinned;
      List<IoFuture<Optional<EpochFees>>> pending = new ArrayList<>();
      for (long i = done; i < done + EPOCHS_AT_ONCE && i <= last - first; i++) {
        long epoch = first + i;
        pending.add(IoFuture.start(() -> account.read(epoch)));
      }
      for (IoFuture<Optional<EpochFees>> result : pending) {
        result.get().ifPresent(earned::add);
      }
    }
    return earned;
  }

  private FeeAccount at(PinnedChain block) throws IOException {
    FeeAccount account = new FeeAccount(block, new RsmId(localChain.longValueExact()), key);
    account.lastIndex = lastIndex;
    return account;
  }

  private Optional<EpochFees> read(long number) throws IOException {
    BigInteger epoch = BigInteger.valueOf(number);
    BigInteger shared = remote.read(outbox.feesEarned(localChain, epoch));
    // Part of every fee is shared by stake. If that shared total is zero, the epoch is taken to
    // have no fees, not even for deliveries.
    Optional<Row> validator = shared.signum() == 0 ? Optional.empty() : findKey(epoch);
    if (validator.isEmpty()) {
      return Optional.empty();
    }
    int index = validator.get().index();
    BigInteger share = shared.multiply(validator.get().stake()).divide(validator.get().total());
    BigInteger paid = remote.read(outbox.feesPaid(localChain, epoch, key));
    if (!paysDeliveries) {
      BigInteger due = share.subtract(paid).max(BigInteger.ZERO);
      return Optional.of(new EpochFees(number, index, share, paid, BigInteger.ZERO, due));
    }
    BigInteger unpaid = remote.read(outbox.deliveryFees(localChain, epoch, key));
    BigInteger claimed = remote.read(outbox.deliveryFeesPaid(localChain, epoch, key));
    BigInteger due = remote.read(outbox.feesDue(localChain, epoch, index));
    return Optional.of(
        new EpochFees(number, index, share, paid.add(claimed), unpaid.add(claimed), due));
  }

  /**
   * One validator's entry in a validator set.
   *
   * @param total the stake of the whole set
   */
  private record Row(int index, BridgeAddress key, BigInteger stake, BigInteger total) {}

  /**
   * Finds the key in an epoch's validator set by binary search, since sets are sorted by key. The
   * search first tries the last known index and its neighbour.
   */
  private Optional<Row> findKey(BigInteger epoch) throws IOException {
    int low = 0;
    int high = VALIDATORS_MAX;
    int index = lastIndex;
    for (boolean isFirst = true; low < high; isFirst = false) {
      Optional<Row> row = row(epoch, index);
      int order = row.map(found -> found.key().compareTo(key)).orElse(1);
      if (order == 0) {
        lastIndex = index;
        return row;
      }
      if (order < 0) {
        low = index + 1;
      } else {
        high = index;
      }
      int neighbour = order < 0 ? low : high - 1;
      index = isFirst ? neighbour : (low + high) / 2;
    }
    lastIndex = Math.min(low, VALIDATORS_MAX - 1);
    return Optional.empty();
  }

  /**
   * Returns the validator at an index of an epoch's validator set, as the remote Inbox stores it.
   * Returns empty if the index is past the set's end, or the Inbox has no set for that epoch.
   */
  private Optional<Row> row(BigInteger epoch, int index) throws IOException {
    try {
      InboxReader.Seat seat = remote.read(inbox.validatorAt(localChain, epoch, index));
      return seat.key().equals(BridgeAddress.ZERO)
          ? Optional.empty()
          : Optional.of(new Row(index, seat.key(), seat.stake(), seat.total()));
    } catch (RefusedException noSet) {
      return Optional.empty();
    }
  }

  /** Returns the cost of claiming one epoch's fees at the current gas price, in wei. */
  public static BigInteger claimCost(ChainClient remote) throws IOException {
    return remote.feePerGas().multiply(BigInteger.valueOf(remote.reprice(CLAIM_GAS)));
  }

  /**
   * Returns a plan with one claim transaction for each epoch. Any account may pay the gas; the fees
   * go to the bridge key's account.
   */
  public Plan planClaim(Wallet payer, List<EpochFees> epochs) throws IOException {
    List<Step> steps = new ArrayList<>();
    for (EpochFees fees : epochs) {
      Step.Check isPaid = () -> read(fees.epoch()).filter(now -> now.due().signum() > 0).isEmpty();
      Work pay =
          payer.transaction(
              remote.outboxCall(contract ->
                  contract.payFees(
                      localChain,
                      BigInteger.valueOf(fees.epoch()),
                      BigInteger.valueOf(fees.index()))));
      // Another account may have claimed the fees since the plan was shown.
      steps.add(
          new Step(
              "claim the fees of epoch " + fees.epoch() + " for " + key.toHex(),
              isPaid,
              pay.unless(isPaid)));
    }
    return payer.plan(steps);
  }
}
