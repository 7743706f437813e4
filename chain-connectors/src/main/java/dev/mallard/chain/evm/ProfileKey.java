package dev.mallard.chain.evm;

import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** A setting of a {@link ChainProfile}, spelled the same in chain files, node.toml and flags. */
public enum ProfileKey {
  /**
   * Which block is final: the block that the chain node tags as {@code finalized}, or the newest
   * block.
   */
  FINALITY("node", "instant"),
  /** Whether to send EIP-1559 or legacy transactions. */
  TRANSACTION_TYPE("eip1559", "legacy"),
  /** The chain's EVM version, which selects the build of the contracts to deploy. */
  EVM_VERSION("istanbul", "london", "shanghai", "cancun"),
  /** The highest gas limit of one transaction: the block gas limit, or a lower cap. */
  TRANSACTION_GAS_MAX(100_000, Long.MAX_VALUE),
  /**
   * The size in bytes of the largest transaction that the chain's transaction pools accept. The
   * minimum is 32 KiB, which deploying the contracts needs.
   */
  TRANSACTION_BYTES_MAX(32_768, Long.MAX_VALUE),
  /** Whether the chain produces blocks without transactions. */
  EMPTY_BLOCKS("true", "false"),
  /** The maximum number of blocks in one log query. */
  LOG_RANGE_BLOCKS_MAX(1, 1_000_000),
  /** The maximum number of calls in one JSON-RPC batch. */
  BATCH_CALLS_MAX(1, RpcEndpoint.BATCH_CALLS_MAX),
  /** The lowest priority fee that a transaction offers, in wei per gas. */
  TIP_WEI_MIN(0, Long.MAX_VALUE),

  /**
   * The highest fee that a transaction offers, base fee and priority fee together, in wei per gas.
   */
  FEE_WEI_MAX(0, Long.MAX_VALUE);

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> words;

  private final long min;
  private final long max;

  ProfileKey(String... words) {
    this.words = List.of(words);
    this.min = 0;
    this.max = 0;
  }

  ProfileKey(long min, long max) {
    this.words = List.of();
    this.min = min;
    this.max = max;
  }

  /** Returns the key with the given spelling, such as {@code fee-wei-max}. */
  public static Optional<ProfileKey> find(String key) {
    return Arrays.stream(values()).filter(known -> known.toString().equals(key)).findAny();
  }

  /** Returns the canonical form of a value, or empty if the value is invalid for this key. */
  public Optional<String> parse(String value) {
    if (!words.isEmpty()) {
      return Optional.of(value).filter(words::contains);
    }
    try {
      return Optional.of(Long.parseLong(value))
          .filter(n -> n >= min && n <= max)
          .map(String::valueOf);
    } catch (NumberFormatException noNumber) {
      return Optional.empty();
    }
  }

  /** Returns advice that lists this key's valid values, for an error message. */
  public String remedy() {
    return words.isEmpty()
        ? "write a number from " + min + (max == Long.MAX_VALUE ? " up" : " to " + max)
        : words.stream().map(this::toml).collect(Collectors.joining(" or ", "write ", ""));
  }

  String toml(String value) {
    return words.isEmpty() || this == EMPTY_BLOCKS ? value : '"' + value + '"';
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
