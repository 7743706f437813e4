package dev.mallard.operations.family.model.deploy;

import java.math.BigDecimal;
import java.time.Duration;

/** The production parameters of a deployment with bonds, which are the same in all families. */
public final class DefaultRules {
  /** The minimum stake of a validator, in whole native tokens. */
  public static final BigDecimal BOND_MIN = BigDecimal.ONE;

  /** The size limit of a validator set. Chains of every family can verify a set of this size. */
  public static final int VALIDATORS_MAX = 100;

  public static final Duration EPOCH_MIN = Duration.ofHours(6);
  public static final Duration EPOCH_MAX = Duration.ofDays(7);

  /**
   * The trusting period: how long another chain accepts the certificates of a validator set. This
   * is the longest period that a StakeRegistry allows.
   */
  public static final Duration TRUSTING_PERIOD = Duration.ofDays(30);

  /** How long a bond stays slashable once no other chain trusts its key. */
  public static final Duration EVIDENCE_PERIOD = Duration.ofDays(7);

  /** The waiting period between announcing and replacing a remote validator set. */
  public static final Duration NOTICE = Duration.ofDays(30);

  /** The period in which new bonds may increase the stake by a tenth. */
  public static final Duration GROWTH = Duration.ofDays(7);

  private DefaultRules() {}
}
