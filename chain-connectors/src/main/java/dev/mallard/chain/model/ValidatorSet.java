package dev.mallard.chain.model;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A validator set as a contract stores it. An Inbox's set may be forged, so no value is validated.
 *
 * @param u the stake that may fail in any way, as in {@link FaultModel}
 * @param r the stake that may be Byzantine
 */
public record ValidatorSet(List<Member> members, BigInteger u, BigInteger r) {

  /** A validator's bridge key and stake. */
  public record Member(BridgeAddress key, BigInteger stake) {}

  public ValidatorSet {
    members = List.copyOf(members);
  }

  /** Returns the form in which a contract stores a well-formed set. */
  public static ValidatorSet of(StakeTable table) {
    return new ValidatorSet(
        IntStream.range(0, table.size())
            .mapToObj(i -> new Member(table.keyOf(i), table.stakeOf(i).units()))
            .toList(),
        table.faultModel().u().units(),
        table.faultModel().r().units());
  }

  /**
   * Validates the set.
   *
   * @throws IllegalArgumentException if it is not well-formed
   */
  public StakeTable toTable(RsmId chain, Epoch epoch) {
    return new StakeTable(
        chain,
        epoch,
        IntStream.range(0, members.size()).mapToObj(this::validator).toList(),
        faultModel());
  }

  /** Returns a member in its validated form. */
  public Validator validator(int index) {
    return new Validator(index, members.get(index).key(), new Stake(members.get(index).stake()));
  }

  /** Returns the fault bounds in their validated form. */
  public FaultModel faultModel() {
    return new FaultModel(new Stake(u), new Stake(r));
  }

  public List<BigInteger> stakes() {
    return members.stream().map(Member::stake).toList();
  }

  /** Returns the stake that a certificate needs. */
  public BigInteger quorum() {
    return stakes().stream().reduce(BigInteger.ZERO, BigInteger::add).subtract(u);
  }
}
