package dev.mallard.testnet.scenarios.demo.workload;

import static java.math.BigInteger.ZERO;

import dev.mallard.contracts.Inbox;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.generated.Uint64;

/** The source chain and the range of entries in a call of {@code Inbox.deliver}. */
record DeliverCall(long source, long firstIndex, long lastIndex) {
  private static final String SELECTOR = selector();
  private static final int WORD_BYTES = 32;

  /** Decodes a transaction's input, or returns empty if it calls another function. */
  static Optional<DeliverCall> decode(String input) {
    if (!input.startsWith(SELECTOR)) {
      return Optional.empty();
    }
    // Reads only five words, because web3j's decoder takes quadratic time in the number of entries.
    long source = word(input, 0);
    long array = word(input, WORD_BYTES);
    long count = word(input, array);
    long offsets = array + WORD_BYTES;
    long first = count == 0 ? 0 : word(input, offsets + word(input, offsets));
    return Optional.of(new DeliverCall(source, first, first + count - 1));
  }

  /** Returns the ABI word at a byte offset in the call's arguments. */
  private static long word(String input, long offset) {
    int start = Math.toIntExact(SELECTOR.length() + 2 * offset);
    return new BigInteger(input.substring(start, start + 2 * WORD_BYTES), 16).longValueExact();
  }

  private static String selector() {
    var entries = new DynamicArray<>(Inbox.Entry.class, List.of());
    var certificate = new Inbox.Certificate(ZERO, ZERO, new byte[32], new byte[0], new byte[0]);
    var call =
        new Function(Inbox.FUNC_DELIVER, List.of(Uint64.DEFAULT, entries, certificate), List.of());
    return FunctionEncoder.encode(call).substring(0, 10);
  }
}
