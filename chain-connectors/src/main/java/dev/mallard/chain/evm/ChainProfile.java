package dev.mallard.chain.evm;

import dev.mallard.chain.evm.internal.tx.FeePolicy;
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
 * The settings that differ between EVM chains. {@link EvmNode#probe} detects them by querying a
 * chain node, and configuration files override them. If a setting is absent, the connector uses a
 * default or adapts to the chain at run time. Instant finality is never inferred at run time: the
 * profile must declare it.
 *
 * @param settings values in the canonical form of {@link ProfileKey#parse}
 */
public record ChainProfile(Map<ProfileKey, String> settings) {
  /** The profile without any settings. */
  public static final ChainProfile NONE = new ChainProfile(Map.of());

  /** The profile that only declares instant finality: the newest block is final. */
  public static final ChainProfile INSTANT = NONE.with(ProfileKey.FINALITY, "instant");

  /**
   * Validates the settings and converts them to canonical form.
   *
   * @throws IllegalArgumentException if a value is invalid; the message gives the remedy
   */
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
   * Reads a profile from a file or from flags, skipping invalid values.
   *
   * @param values returns the configured value of a key, if any
   * @param errors receives each key whose value is invalid, with the remedy
   */
  public static ChainProfile read(
      Function<ProfileKey, Optional<Object>> values, BiConsumer<ProfileKey, String> errors) {
    ChainProfile profile = NONE;
    for (ProfileKey key : ProfileKey.values()) {
      Optional<Object> value = values.apply(key);
      try {
        profile = value.isPresent() ? profile.with(key, value.get()) : profile;
      } catch (IllegalArgumentException invalid) {
        errors.accept(key, String.valueOf(invalid.getMessage()));
      }
    }
    return profile;
  }

  /** Returns a copy of this profile with one setting added or replaced. */
  public ChainProfile with(ProfileKey key, Object value) {
    return overriddenBy(new ChainProfile(Map.of(key, value.toString())));
  }

  /**
   * Returns the settings of both profiles merged, with those of {@code overrides} taking
   * precedence.
   */
  public ChainProfile overriddenBy(ChainProfile overrides) {
    Map<ProfileKey, String> merged = new HashMap<>(settings);
    merged.putAll(overrides.settings);
    return new ChainProfile(merged);
  }

  /** Returns whether this profile has a value for the key. */
  public boolean has(ProfileKey key) {
    return settings.containsKey(key);
  }

  /** Returns whether the newest block is final, as under QBFT and IBFT. */
  public boolean isFinalityInstant() {
    return "instant".equals(settings.get(ProfileKey.FINALITY));
  }

  /**
   * Returns whether to send legacy transactions, which carry a single gas price. If the setting is
   * absent, the result is empty, and legacy transactions are sent only if the newest block has no
   * base fee, or the chain node has refused a typed transaction.
   */
  public Optional<Boolean> isLegacy() {
    return text(ProfileKey.TRANSACTION_TYPE).map("legacy"::equals);
  }

  /**
   * Returns whether the chain produces blocks without transactions, or empty if the setting is
   * absent.
   */
  public Optional<Boolean> hasEmptyBlocks() {
    return text(ProfileKey.EMPTY_BLOCKS).map(Boolean::valueOf);
  }

  /** Returns the chain's EVM version, or the newest version if the setting is absent. */
  public EvmVersion evmVersion() {
    return text(ProfileKey.EVM_VERSION)
        .map(word -> EvmVersion.valueOf(word.toUpperCase(Locale.ROOT)))
        .orElse(EvmVersion.CANCUN);
  }

  /**
   * Returns the highest gas limit of one transaction, or {@code Long.MAX_VALUE} if the setting is
   * absent.
   */
  public long transactionGasMax() {
    return number(ProfileKey.TRANSACTION_GAS_MAX).orElse(Long.MAX_VALUE);
  }

  /**
   * Returns the maximum size of a transaction in bytes, or geth's limit if the setting is absent.
   */
  public long transactionBytesMax() {
    return number(ProfileKey.TRANSACTION_BYTES_MAX).orElse(DeliveryBudget.TRANSACTION_BYTES_USUAL);
  }

  /**
   * Returns fee options that follow the chain's gas price within this profile's bounds.
   *
   * @param gasMax the caller's gas limit for one transaction; the profile's limit applies if it is
   *     lower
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

  private Optional<Long> number(ProfileKey key) {
    return text(key).map(Long::valueOf);
  }

  private Optional<String> text(ProfileKey key) {
    return Optional.ofNullable(settings.get(key));
  }

  /** Returns the settings as TOML, one line each. */
  public String toToml() {
    StringBuilder toml = new StringBuilder();
    settings.forEach(
        (key, value) -> toml.append(key).append(" = ").append(key.toml(value)).append('\n'));
    return toml.toString();
  }
}
