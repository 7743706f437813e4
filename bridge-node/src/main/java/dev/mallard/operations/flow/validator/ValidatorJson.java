package dev.mallard.operations.flow.validator;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.EpochOutlook.Member;
import dev.mallard.operations.family.model.validator.StakeLimits;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code --json} report on a chain's validator set. */
@JsonPropertyOrder({"chain", "contractsVersion", "epoch", "stake", "hasStakingModule", "started"})
record ValidatorJson(
    long chain,
    String contractsVersion,
    long epoch,
    BigInteger stake,
    boolean hasStakingModule,
    @JsonUnwrapped Optional<Started> started,
    Optional<Limits> limits,
    Optional<Instant> canEndWithoutSilentAt,
    List<Validator> validators,
    List<Validator> formerKeys,
    List<String> warnings,
    Optional<CurrencyJson> currency) {

  /** The JSON fields that describe the current epoch. They are omitted before the first epoch. */
  record Started(
      Instant startedAt, boolean isConfirmed, boolean canEnd, Optional<String> obstacle) {}

  record Limits(BigInteger stakeFloor, boolean needsAdmission, @JsonUnwrapped Optional<Cap> cap) {}

  record Cap(BigInteger allowance, BigInteger allowanceLeft, long allowanceSeconds) {}

  record Validator(
      BridgeAddress bridgeKey,
      BigInteger stake,
      BigInteger bonded,
      boolean isActive,
      boolean isStaying,
      boolean isTombstoned,
      boolean hasHeartbeat,
      Optional<Instant> eligibleAt,
      Optional<Instant> unbondsAt,
      Optional<Instant> canShortenUnbondingTo,
      Optional<String> owner) {}

  static ValidatorJson of(EpochOutlook outlook) {
    Started started =
        new Started(
            outlook.startedAt(),
            outlook.isConfirmedByAllChains(),
            outlook.obstacle().isEmpty(),
            outlook.obstacle());
    return new ValidatorJson(
        outlook.chain(),
        outlook.traits().version(),
        outlook.epoch(),
        outlook.total(),
        outlook.hasStakingModule(),
        outlook.epoch() > 0 ? Optional.of(started) : Optional.empty(),
        outlook.limits().map(ValidatorJson::limits),
        outlook.endWithoutOfflineValidators(),
        outlook.members().stream().map(one -> validator(outlook, one)).toList(),
        outlook.formerKeys().stream().map(one -> validator(outlook, one)).toList(),
        Stream.concat(outlook.traits().weaknesses().stream(), outlook.omission().stream()).toList(),
        CurrencyJson.of(outlook.traits().currency()));
  }

  private static Limits limits(StakeLimits limits) {
    return new Limits(
        limits.floor(),
        limits.needsAdmission(),
        limits
            .cap()
            .map(cap -> new Cap(cap.allowance(), cap.available(), cap.period().toSeconds())));
  }

  private static Validator validator(EpochOutlook outlook, Member member) {
    return new Validator(
        member.key(),
        member.stake(),
        member.bonded(),
        member.isActive(),
        outlook.isStaying(member),
        member.isSlashed(),
        member.hasRecentHeartbeat(),
        member.isListed() ? Optional.of(member.countsFrom()) : Optional.empty(),
        member.unbondsAt(),
        outlook.shortenedUnbonding(member),
        member.owner());
  }
}
