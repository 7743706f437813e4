package dev.mallard.chain.algorand.internal.algod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.MsgpackValue;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Fuzzes the parsers of algod's msgpack responses: an input must either decode or be refused with
 * an {@link IllegalArgumentException}.
 */
public final class AlgodResponseFuzzer {
  private static final int SEED_BYTES_MAX = 8_192;
  private static final int SEEDS_OF_EACH_KIND = 12;

  private AlgodResponseFuzzer() {}

  /** Returns the seed corpus: recorded blocks, simulations and pending transactions. */
  public static List<byte[]> seeds() throws IOException {
    Recording recording = Recording.load(AlgodScenario.RECORDING);
    return Stream.of("/v2/blocks/", "/v2/transactions/simulate", "/v2/transactions/pending/")
        .flatMap(path ->
            recording.bodies(path).stream()
                .filter(body -> body.size() <= SEED_BYTES_MAX && body.get(0) != '{')
                .distinct()
                .limit(SEEDS_OF_EACH_KIND))
        .map(Bytes::toArray)
        .toList();
  }

  /** Reads the input as each msgpack type, and as each kind of response. */
  public static void fuzzerTestOneInput(byte[] input) {
    Optional<MsgpackValue> parsed = attempt(() -> MsgpackValue.parse(input));
    if (parsed.isEmpty()) {
      return;
    }
    MsgpackValue value = parsed.get();
    assertEquals(Bytes.wrap(input), value.encoded());
    readAsEachType(value);
    var _ = attempt(() -> Simulation.parse(input, UnaryOperator.identity()));
    var _ = attempt(() -> ExecutedTransaction.ofResult(value.map(), new TransactionCount()));
    attempt(() -> Block.parse(input))
        .ifPresent(block -> assertEquals(block, Block.parse(rewritten(value))));
  }

  /** Returns a response with the block alone, whose own fields are in canonical order. */
  private static byte[] rewritten(MsgpackValue response) {
    return MsgpackMap.EMPTY.with("block", response.map().get("block").map()).encoded().toArray();
  }

  private static void readAsEachType(MsgpackValue value) {
    var _ = attempt(value::uint64);
    var _ = attempt(value::bool);
    var _ = attempt(value::bytes32);
    var _ = attempt(value::text);
    var _ = attempt(value::map);
    attempt(() -> value.list(Function.identity()))
        .ifPresent(elements -> elements.forEach(AlgodResponseFuzzer::readAsEachType));
  }

  private static <T> Optional<T> attempt(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (IllegalArgumentException refused) {
      return Optional.empty();
    }
  }
}
