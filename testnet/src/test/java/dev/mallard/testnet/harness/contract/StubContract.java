package dev.mallard.testnet.harness.contract;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.Type;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/**
 * A contract on anvil that gives each call the answer that a test has set. It answers any other
 * call with zero.
 */
public record StubContract(EvmNode anvil, BridgeAddress address) {
  private static final int WORDS_MAX = 7;
  private static final int WORD_BYTES = 32;

  /**
   * Puts the stub's code at an address. The storage slot at the hash of the call data holds the
   * answer's size beyond its first word, and the following slots hold the answer.
   */
  public static StubContract install(EvmNode anvil, BridgeAddress address) throws IOException {
    // Copies the call data to memory, and hashes it.
    StringBuilder code = new StringBuilder("0x365f5f37365f20");
    for (int word = 0; word < WORDS_MAX; word++) {
      // Copies one slot to memory.
      code.append(String.format(Locale.ROOT, "8060%02x015460%02x52", word + 1, word * WORD_BYTES));
    }
    // Loads the size, adds one word, and returns that much memory.
    anvil.order("anvil_setCode", address.toHex(), code + "546020015ff3");
    return new StubContract(anvil, address);
  }

  /** Sets the answer of a view without parameters. */
  public void answer(String view, BigInteger... words) throws IOException {
    store(new Function(view, List.of(), List.of()), words);
  }

  /** Sets the answer of a view for one argument. */
  public void answer(String view, Type<?> argument, BigInteger... words) throws IOException {
    store(new Function(view, List.of(argument), List.of()), words);
  }

  private void store(Function call, BigInteger... words) throws IOException {
    BigInteger slot = Numeric.toBigInt(Hash.sha3(FunctionEncoder.encode(call)));
    set(slot, BigInteger.valueOf((words.length - 1L) * WORD_BYTES));
    for (int i = 0; i < words.length; i++) {
      set(slot.add(BigInteger.valueOf(i + 1L)), words[i]);
    }
  }

  private void set(BigInteger slot, BigInteger value) throws IOException {
    anvil.order(
        "anvil_setStorageAt",
        address.toHex(),
        Numeric.toHexStringWithPrefixZeroPadded(slot, 2 * WORD_BYTES),
        Numeric.toHexStringWithPrefixZeroPadded(value, 2 * WORD_BYTES));
  }
}
