package dev.mallard.testnet.sim.world;

import dev.mallard.keys.BridgeKey;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.testnet.sim.plan.SimSignatures;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The validators of an ended or invented epoch of an RSM, with their keys. They stand for
 * validators that cannot be slashed and whose keys Byzantine replicas have obtained ([DLV-3]).
 */
public record FormerValidators(StakeTable table, List<BridgeKey> keys) {
  /**
   * The epoch number given to invented validator sets. No simulator run reaches it, so it never
   * matches a real epoch.
   */
  static final Epoch EPOCH = new Epoch(1_000);

  private static final int KEYS_FROM = 1_000;

  /**
   * Returns an invented validator set with the same stakes as {@code inForce}, but with other keys
   * and the epoch {@link #EPOCH}.
   */
  public static FormerValidators of(StakeTable inForce) {
    List<BridgeKey> keys = keys(inForce, KEYS_FROM);
    List<Validator> validators =
        IntStream.range(0, inForce.size())
            .mapToObj(i -> new Validator(i, keys.get(i).address(), inForce.stakeOf(i)))
            .toList();
    return new FormerValidators(
        new StakeTable(inForce.rsm(), EPOCH, validators, inForce.faultModel()), keys);
  }

  /**
   * Returns the validators in {@code table}, the set of an epoch that has ended, with keys to sign
   * in their name. The keys are derived from positions in the set, so a key is right only if its
   * validator has the same index as in the chain's first set.
   */
  static FormerValidators ended(StakeTable table) {
    return new FormerValidators(table, keys(table, 0));
  }

  private static List<BridgeKey> keys(StakeTable table, int from) {
    SimSignatures scheme = new SimSignatures();
    return IntStream.range(0, table.size())
        .mapToObj(
            i -> BridgeKey.of(scheme, SimSignatures.privateKey(table.rsm().value(), from + i)))
        .toList();
  }

  /** Returns a certificate signed by all of these validators. */
  Certificate certify(Attestation attestation, AttestationDigest digests) {
    Hash32 digest = digests.of(attestation);
    BitSet signers = new BitSet();
    signers.set(0, keys.size());
    return new Certificate(
        attestation, signers, keys.stream().map(key -> key.sign(digest)).toList());
  }
}
