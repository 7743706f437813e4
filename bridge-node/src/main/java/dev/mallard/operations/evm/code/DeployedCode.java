package dev.mallard.operations.evm.code;

import dev.mallard.stake.BridgeAddress;
import java.util.Map;
import java.util.Objects;

/**
 * Runtime code that was recognized as a release's contract.
 *
 * @param immutables the value of each immutable variable, as a 32-byte word in hex
 */
public record DeployedCode(CompiledContract contract, Map<String, String> immutables) {
  public DeployedCode {
    immutables = Map.copyOf(immutables);
  }

  /** Returns the ABI encoding of the named immutable variables, in hex. */
  public String encode(String... variables) {
    StringBuilder words = new StringBuilder();
    for (String variable : variables) {
      words.append(Objects.requireNonNull(immutables.get(variable), variable));
    }
    return words.toString();
  }

  /** Returns the value of an immutable variable that holds an address. */
  public BridgeAddress address(String variable) {
    String word = encode(variable);
    return BridgeAddress.fromHex(
        "0x" + word.substring(word.length() - 2 * BridgeAddress.ADDRESS_BYTES));
  }
}
