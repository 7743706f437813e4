package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/**
 * Fuzzes the protobuf decoders. Malformed input must cause an {@link IllegalArgumentException}, and
 * every decoded value must survive a round trip.
 */
public final class ProtobufFuzzer {
  private static final Rules RULES =
      new Rules(
          7,
          Rules.Kind.MIRROR,
          List.of(new Share(Key.of("a/"), Key.of("b/"), Share.Way.IN)),
          BridgeAddress.ZERO,
          0);

  private ProtobufFuzzer() {}

  /**
   * Returns the fuzzer's seed inputs: encodings of {@link Rules}, of a {@link Batch} and of an
   * {@link ApplyProgress}.
   */
  public static List<byte[]> seeds() {
    RecoveryPoint point = new RecoveryPoint(RULES.term(), 5, true, 9);
    Change put = Change.of(Change.Kind.PUT, 0, KeyRange.of(Key.of("k")), Bytes.of(1), 4);
    Change delete = Change.of(Change.Kind.DELETE, 0, KeyRange.below(Key.of("d")), Bytes.EMPTY, 5);
    return List.of(
        RULES.toBytes().toArray(),
        Envelope.of(RULES).toArray(),
        Envelope.of(new Batch(List.of(put, delete), point)).toArray(),
        new ApplyProgress(
                3, List.of(Outcome.EXECUTED), 1, point, new Staging(5, 2, point, 1, 1, 9, 8), 7)
            .toBytes()
            .toArray());
  }

  /** Decodes the input as each kind of message. */
  public static void fuzzerTestOneInput(byte[] input) {
    Bytes bytes = Bytes.wrap(input);
    check(bytes, in -> Optional.of(Rules.read(in)), Rules::toBytes);
    check(bytes, in -> Optional.of(Rules.read(Envelope.read(in).getRules())), Envelope::of);
    check(bytes, in -> Batch.read(Envelope.read(in).getBatch(), RULES), Envelope::of);
    check(bytes, in -> Optional.of(ApplyProgress.read(in)), ApplyProgress::toBytes);
  }

  private static <T> void check(
      Bytes input, Function<Bytes, Optional<T>> read, Function<T, Bytes> write) {
    Optional<T> value;
    try {
      value = read.apply(input);
    } catch (IllegalArgumentException refused) {
      return;
    }
    value.ifPresent(it -> assertEquals(value, read.apply(write.apply(it))));
  }
}
