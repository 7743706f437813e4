package dev.mallard.chain.evm;

import dev.mallard.chain.DeliveryBudget;
import java.math.BigInteger;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * What differs between EVM chains. A probe detects the settings, and files override them. Where a
 * setting is absent, senders and readers follow the chain; finality alone is never inferred at run
 * time.
 *
 * @param settings values in the canonical form of {@link ProfileKey#parse}
 */
public record ChainProfile(Map<ProfileKey, String> settings) {
  /** Sets nothing. */
  public static final ChainProfile NONE = new ChainProfile(Map.of());

  /** The newest block is final. */
  public static final ChainProfile INSTANT = NONE.with(ProfileKey.FINALITY, "instant");

  /** Throws IllegalArgumentException, with the remedy, for a value that its key does not take. */
  public ChainProfile {
    Map<ProfileKey, String> checked = new EnumMap<>(ProfileKey.class);
    settings.forEach((key, value) ->
        checked.put(
            key, key.parse(value).orElseThrow(() -> new IllegalArgumentException(key.remedy()))));
    long tipMin = Long.parseLong(checked.getOrDefault(ProfileKey.TIP_WEI_MIN, "0"));
    String feeMax = checked.get(ProfileKey.FEE_WEI_MAX);
    if (feeMax != null && tipMin > Long.parseLong(feeMax)) {
      throw new IllegalArgumentException("keep tip-wei-min at or below fee-wei-max");
    }
    settings = Collections.unmodifiableMap(checked);
  }

  /**
   * Reads every key from a file or from flags.
   *
   * @param errors receives each key whose value is wrong, with the remedy
   */
  public static ChainProfile read(
      Function<ProfileKey, Optional<Object>> values, BiConsumer<ProfileKey, String> errors) {
    ChainProfile profile = NONE;
    for (ProfileKey key : ProfileKey.values()) {
      Optional<Object> value = values.apply(key);
      try {
        profile = value.isPresent() ? profile.with(key, value.get()) : profile;
      } catch (IllegalArgumentException wrong) {
        errors.accept(key, String.valueOf(wrong.getMessage()));
      }
    }
    return profile;
  }

  /** The same with one setting replaced. */
  public ChainProfile with(ProfileKey key, Object value) {
    return overriddenBy(new ChainProfile(Map.of(key, value.toString())));
  }

  /** The settings of both; those of {@code overrides} win. */
  public ChainProfile overriddenBy(ChainProfile overrides) {
    Map<ProfileKey, String> merged = new HashMap<>(settings);
    merged.putAll(overrides.settings);
    return new ChainProfile(merged);
  }

  /** Whether the setting is present. */
  public boolean has(ProfileKey key) {
    return settings.containsKey(key);
  }

  /** Whether the newest block is final, as under QBFT and IBFT. */
  public boolean isFinalityInstant() {
    return "instant".equals(settings.get(ProfileKey.FINALITY));
  }

  /** Whether transactions carry one gas price; empty to go by the newest block's base fee. */
  public Optional<Boolean> isLegacy() {
    return text(ProfileKey.TRANSACTION_TYPE).map("legacy"::equals);
  }

  /** Whether the chain produces blocks without transactions. */
  public Optional<Boolean> hasEmptyBlocks() {
    return text(ProfileKey.EMPTY_BLOCKS).map(Boolean::valueOf);
  }

  /** The newest version if the setting is absent. */
  public EvmVersion evmVersion() {
    return text(ProfileKey.EVM_VERSION)
        .map(word -> EvmVersion.valueOf(word.toUpperCase(Locale.ROOT)))
        .orElse(EvmVersion.CANCUN);
  }

  /** The highest gas limit of one transaction; unbounded if the setting is absent. */
  public long transactionGasMax() {
    return number(ProfileKey.TRANSACTION_GAS_MAX).orElse(Long.MAX_VALUE);
  }

  /** The largest transaction, in bytes. */
  public long transactionBytesMax() {
    return number(ProfileKey.TRANSACTION_BYTES_MAX).orElse(DeliveryBudget.TRANSACTION_BYTES_USUAL);
  }

  /**
   * Fees that follow the chain's price within this profile's bounds.
   *
   * @param gasMax the sender's own limit for one transaction
   */
  public FeeOptions fees(long gasMax) {
    BigInteger max =
        number(ProfileKey.FEE_WEI_MAX).map(BigInteger::valueOf).orElse(FeePolicy.UNBOUNDED);
    return new FeeOptions(
        BigInteger.valueOf(number(ProfileKey.TIP_WEI_MIN).orElse(0L)),
        max,
        max,
        FeeOptions.DEFAULT.bumpAfterBlocks(),
        Math.min(gasMax, transactionGasMax()));
  }

  int logRangeBlocksMax(RpcLimits usual) {
    return number(ProfileKey.LOG_RANGE_BLOCKS_MAX)
        .map(Long::intValue)
        .orElse(usual.logRangeBlocksMax());
  }

  Optional<Long> number(ProfileKey key) {
    return text(key).map(Long::valueOf);
  }

  private Optional<String> text(ProfileKey key) {
    return Optional.ofNullable(settings.get(key));
  }

  /** One line for each setting. */
  public String toToml() {
    StringBuilder toml = new StringBuilder();
    settings.forEach(
        (key, value) -> toml.append(key).append(" = ").append(key.toml(value)).append('\n'));
    return toml.toString();
  }
}
