package dev.mallard.operations.evm.code;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A contract as the compiler produced it. Offsets and lengths count bytes.
 *
 * @param compiler solc's version with its commit
 * @param creation the creation code in hex, without constructor arguments
 * @param runtimeOffset the position of the runtime code in the creation code
 * @param immutables for each immutable variable, the positions in the runtime code to which the
 *     constructor writes its value
 */
public record CompiledContract(
    Compilation compilation,
    String compiler,
    String file,
    String name,
    String creation,
    int runtimeOffset,
    int runtimeLength,
    Map<String, List<Integer>> immutables) {
  private static final int WORD_DIGITS = 64;

  public CompiledContract {
    immutables = Map.copyOf(immutables);
  }

  /** Returns the runtime code in hex, with zeros for the immutable variables. */
  public String runtime() {
    return creation.substring(2 * runtimeOffset, 2 * (runtimeOffset + runtimeLength));
  }

  /**
   * Compares deployed code, in lower-case hex, with this contract. All copies of an immutable
   * variable must be equal: otherwise its getter could return one address while the contract obeys
   * another.
   */
  Optional<DeployedCode> match(String code) {
    if (code.length() != 2 * runtimeLength) {
      return Optional.empty();
    }
    StringBuilder expected = new StringBuilder(runtime());
    Map<String, String> values = new HashMap<>();
    immutables.forEach((variable, offsets) -> {
      int first = 2 * offsets.getFirst();
      String value = code.substring(first, first + WORD_DIGITS);
      values.put(variable, value);
      offsets.forEach(offset -> expected.replace(2 * offset, 2 * offset + WORD_DIGITS, value));
    });
    return code.contentEquals(expected)
        ? Optional.of(new DeployedCode(this, values))
        : Optional.empty();
  }
}
