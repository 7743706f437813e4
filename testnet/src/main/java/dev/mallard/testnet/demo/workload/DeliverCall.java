package dev.mallard.testnet.demo.workload;

import static java.math.BigInteger.ZERO;

import dev.mallard.contracts.Inbox;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.FunctionReturnDecoder;
import org.web3j.abi.TypeReference;
import org.web3j.abi.Utils;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.generated.Uint64;

/** The source chain and the range of entries in a call of {@code Inbox.deliver}. */
record DeliverCall(long source, long firstIndex, long lastIndex) {
  private static final String SELECTOR = selector();

  /** Decodes a transaction's input, or returns empty if it calls another function. */
  static Optional<DeliverCall> decode(String input) {
    if (!input.startsWith(SELECTOR)) {
      return Optional.empty();
    }
    List<TypeReference<?>> types =
        List.of(new TypeReference<Uint64>() {}, new TypeReference<DynamicArray<Inbox.Entry>>() {});
    var arguments =
        FunctionReturnDecoder.decode(input.substring(SELECTOR.length()), Utils.convert(types));
    long source = ((Uint64) arguments.getFirst()).getValue().longValueExact();
    List<?> entries = (List<?>) arguments.getLast().getValue();
    long first = entries.isEmpty() ? 0 : ((Inbox.Entry) entries.getFirst()).index.longValueExact();
    return Optional.of(new DeliverCall(source, first, first + entries.size() - 1));
  }

  private static String selector() {
    var entries = new DynamicArray<>(Inbox.Entry.class, List.of());
    var certificate = new Inbox.Certificate(ZERO, ZERO, new byte[32], new byte[0], new byte[0]);
    var call =
        new Function(Inbox.FUNC_DELIVER, List.of(Uint64.DEFAULT, entries, certificate), List.of());
    return FunctionEncoder.encode(call).substring(0, 10);
  }
}
