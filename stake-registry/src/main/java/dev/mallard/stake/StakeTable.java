package dev.mallard.stake;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;

/**
 * The validator set of one RSM in one epoch: the validators, their stakes, and the fault model from
 * which thresholds are derived. Immutable. Two nodes with equal sets compute equal schedules and
 * quorums ([SCHED-5]).
 */
public final class StakeTable {

  /** The maximum number of validators in a set. */
  public static final int VALIDATORS_MAX = 4096;

  private final RsmId rsm;
  private final Epoch epoch;
  private final List<Validator> validators;
  private final FaultModel faultModel;
  private final Stake total;
  private final List<ReplicaId> replicas;
  private final Map<BridgeAddress, Integer> indexByKey;

  /**
   * Creates a validator set.
   *
   * @throws IllegalArgumentException if the list is empty or too long, a validator's index differs
   *     from its position in the list, two validators share a key, the total stake needs more than
   *     256 bits, or the total is too small for the fault model
   */
  public StakeTable(RsmId rsm, Epoch epoch, List<Validator> validators, FaultModel faultModel) {
    this.rsm = Objects.requireNonNull(rsm);
    this.epoch = Objects.requireNonNull(epoch);
    this.validators = List.copyOf(validators);
    this.faultModel = faultModel;
    requireSize(this.validators.size());
    this.replicas = this.validators.stream().map(v -> new ReplicaId(rsm, v.key())).toList();
    this.indexByKey = indexByKey(this.validators);
    this.total = total(this.validators);
    faultModel.requireFor(total);
  }

  /** Returns the RSM that these validators run. */
  public RsmId rsm() {
    return rsm;
  }

  /** Returns the epoch of this validator set. Each RSM numbers its own epochs. */
  public Epoch epoch() {
    return epoch;
  }

  /** Returns the validators in index order, as an unmodifiable list. */
  public List<Validator> validators() {
    return validators;
  }

  /** Returns the fault model, which the constructor has checked to be sound for {@link #total}. */
  public FaultModel faultModel() {
    return faultModel;
  }

  /** Returns the number of validators. Their indices run from 0 to {@code size() - 1}. */
  public int size() {
    return validators.size();
  }

  /** Returns Δ, the sum of all stakes. */
  public Stake total() {
    return total;
  }

  /** Returns the stake of the validator at the zero-based {@code index}. */
  public Stake stakeOf(int index) {
    return validators.get(index).stake();
  }

  /** Returns the bridge key address of the validator at the zero-based {@code index}. */
  public BridgeAddress keyOf(int index) {
    return validators.get(index).key();
  }

  /** Returns the stakes in index order, as {@link HamiltonApportionment} expects them. */
  public List<Stake> stakes() {
    return validators.stream().map(Validator::stake).toList();
  }

  /** Returns the id of the validator at the zero-based {@code index}. */
  public ReplicaId replica(int index) {
    return replicas.get(index);
  }

  /** Returns the ids of all validators in index order, as an unmodifiable list. */
  public List<ReplicaId> replicas() {
    return replicas;
  }

  /** Returns the display name of the validator at {@code index}, such as {@code "31337/2"}. */
  public String nameOf(int index) {
    return rsm + "/" + Objects.checkIndex(index, size());
  }

  /** Returns the replica's index, or empty if the replica is not in this set. */
  public OptionalInt indexOf(ReplicaId replica) {
    return replica.rsm().equals(rsm) ? indexOf(replica.key()) : OptionalInt.empty();
  }

  /**
   * Returns the index of the validator with the given key, or empty if no validator in this set has
   * it.
   */
  public OptionalInt indexOf(BridgeAddress key) {
    Integer index = indexByKey.get(key);
    return index == null ? OptionalInt.empty() : OptionalInt.of(index);
  }

  private static void requireSize(int size) {
    if (size == 0 || size > VALIDATORS_MAX) {
      throw new IllegalArgumentException(
          "a validator set has 1.." + VALIDATORS_MAX + " validators, got " + size);
    }
  }

  private static Map<BridgeAddress, Integer> indexByKey(List<Validator> validators) {
    Map<BridgeAddress, Integer> byKey = HashMap.newHashMap(validators.size());
    for (int i = 0; i < validators.size(); i++) {
      Validator validator = validators.get(i);
      if (validator.index() != i) {
        throw new IllegalArgumentException(
            "validator " + validator.index() + " is at position " + i + " of the validator set");
      }
      Integer earlier = byKey.putIfAbsent(validator.key(), i);
      if (earlier != null) {
        throw new IllegalArgumentException(
            "validators " + earlier + " and " + i + " share the key " + validator.key());
      }
    }
    return byKey;
  }

  private static Stake total(List<Validator> validators) {
    BigInteger sum =
        validators.stream().map(v -> v.stake().units()).reduce(BigInteger.ZERO, BigInteger::add);
    if (sum.bitLength() > Stake.STAKE_BITS_MAX) {
      throw new IllegalArgumentException("total stake must be below 2^256, got " + sum);
    }
    return new Stake(sum);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof StakeTable that
        && rsm.equals(that.rsm)
        && epoch.equals(that.epoch)
        && faultModel.equals(that.faultModel)
        && validators.equals(that.validators);
  }

  @Override
  public int hashCode() {
    return Objects.hash(rsm, epoch, faultModel, validators);
  }

  @Override
  public String toString() {
    return "StakeTable[rsm "
        + rsm
        + ", epoch "
        + epoch
        + ", "
        + size()
        + " validators, total "
        + total
        + "]";
  }
}
