package dev.mallard.picsou;

import dev.mallard.chain.TableUpdate;
import dev.mallard.picsou.internal.log.MembersCodec;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The members of a replicated state machine, and the faults that they tolerate. Their total stake
 * must be at least {@code 2 * faultyStake + byzantineStake + 1}.
 *
 * @param id a positive number that differs from the other cluster's, and never changes
 * @param members from 1 to 700 members, which the record sorts by id
 * @param faultyStake the stake that may fail in any way while entries are still delivered; the
 *     paper's u
 * @param byzantineStake how much of that stake may be Byzantine; the paper's r
 * @param index the index of the entry that {@linkplain Picsou#transmitMembers announces} these
 *     members, or 0 for a cluster's first members. They certify the entries after it
 */
public record Cluster(
    long id, List<Member> members, long faultyStake, long byzantineStake, long index) {

  public Cluster {
    if (id < 1) {
      throw new IllegalArgumentException("a cluster's id must be positive, got " + id);
    }
    members = members.stream().sorted(Comparator.comparing(Member::id)).toList();
    if (members.isEmpty() || members.size() > TableUpdate.VALIDATORS_MAX) {
      throw new IllegalArgumentException(
          "a cluster has 1 to " + TableUpdate.VALIDATORS_MAX + " members, got " + members.size());
    }
    Indexes.require("a cluster's index", index, 0);
    Registry _ = registry(id, members, faultyStake, byzantineStake, index);
  }

  /** Returns a cluster in which less than 1/3 of the stake may be Byzantine. */
  public static Cluster byzantine(long id, List<Member> members) {
    return of(id, members, FaultModel::bft);
  }

  /** Returns a cluster in which less than half of the stake may crash, and none is Byzantine. */
  public static Cluster crashOnly(long id, List<Member> members) {
    return of(id, members, FaultModel::cft);
  }

  private static Cluster of(long id, List<Member> members, Function<Stake, FaultModel> model) {
    BigInteger total =
        members.stream()
            .map(member -> BigInteger.valueOf(member.stake()))
            .reduce(BigInteger.ZERO, BigInteger::add);
    if (total.signum() == 0 || total.bitLength() >= Long.SIZE) {
      throw new IllegalArgumentException(
          "a cluster's total stake must be from 1 to 2^63 - 1, got " + total);
    }
    FaultModel faults = model.apply(new Stake(total));
    Cluster cluster = new Cluster(id, members, units(faults.u()), units(faults.r()), 0);
    requireDistinctEndpoints(members);
    return cluster;
  }

  /** The constructor omits this check, so that a committed change of members always decodes. */
  static void requireDistinctEndpoints(List<Member> members) {
    Map<String, String> ids = new HashMap<>();
    for (Member member : members) {
      String other = ids.put(member.endpoint(), member.id());
      if (other != null && !other.equals(member.id())) {
        throw new IllegalArgumentException(
            "the members "
                + other
                + " and "
                + member.id()
                + " share the endpoint "
                + member.endpoint());
      }
    }
  }

  /** Returns these members as the change that has the given index in their cluster's log. */
  public Cluster at(long changeIndex) {
    return new Cluster(id, members, faultyStake, byzantineStake, changeIndex);
  }

  /** Returns a form that the application can keep in its log or snapshot. */
  public byte[] toBytes() {
    return MembersCodec.encode(registry());
  }

  /**
   * Reads the result of {@link #toBytes}.
   *
   * @throws IllegalArgumentException if the bytes are anything else
   */
  public static Cluster fromBytes(byte[] bytes) {
    return of(MembersCodec.decode(ByteBuffer.wrap(bytes)));
  }

  static Cluster of(Registry registry) {
    StakeTable table = registry.table();
    List<Member> members = new ArrayList<>();
    for (RegistryEntry entry : registry.entries()) {
      Validator validator = entry.validator();
      members.add(new Member(validator.key().toHex(), units(validator.stake()), entry.endpoint()));
    }
    FaultModel faults = table.faultModel();
    return new Cluster(
        table.rsm().value(),
        members,
        units(faults.u()),
        units(faults.r()),
        table.epoch().number() - 1);
  }

  private static long units(Stake stake) {
    if (stake.units().bitLength() >= Long.SIZE) {
      throw new IllegalArgumentException("a stake must be below 2^63, got " + stake);
    }
    return stake.units().longValue();
  }

  Registry registry() {
    return registry(id, members, faultyStake, byzantineStake, index);
  }

  /** An epoch's number is that of its first bundle, so no replica has to count the changes. */
  private static Registry registry(long id, List<Member> members, long u, long r, long index) {
    List<RegistryEntry> entries = new ArrayList<>();
    for (Member member : members) {
      Validator validator =
          new Validator(0, BridgeAddress.fromHex(member.id()), Stake.of(member.stake()));
      entries.add(new RegistryEntry(validator, member.endpoint()));
    }
    return Registry.of(
        new RsmId(id), new Epoch(index + 1), entries, new FaultModel(Stake.of(u), Stake.of(r)));
  }

  EpochStart start() {
    return new EpochStart(registry().table(), index + 1);
  }
}
