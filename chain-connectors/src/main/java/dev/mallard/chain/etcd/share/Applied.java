package dev.mallard.chain.etcd.share;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.proto.ProtoMessage;
import dev.mallard.chain.proto.ProtoWriter;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * How far a cluster has carried out an incoming stream. Each transaction compares it and writes it
 * with the keys, so racing nodes apply each change once.
 *
 * @param first the entry that {@code outcomes} begins with; the ledger has accepted those before it
 * @param outcomes of the entries that are done
 * @param changes so many of the next entry are applied
 */
record Applied(long first, List<Outcome> outcomes, int changes, RecoveryPoint point) {
  /** The same for a delivery that begins with an entry, and not before {@link #first}. */
  Applied from(long index) {
    return index - first > outcomes.size()
        ? new Applied(index, List.of(), 0, point)
        : new Applied(
            index, outcomes.subList((int) (index - first), outcomes.size()), changes, point);
  }

  Applied within(int applied, RecoveryPoint reached) {
    return new Applied(first, outcomes, applied, reached);
  }

  Applied done(Outcome outcome) {
    return new Applied(
        first, Stream.concat(outcomes.stream(), Stream.of(outcome)).toList(), 0, point);
  }

  Bytes toBytes() {
    return new ProtoWriter()
        .number(1, first)
        .bytes(2, Bytes.of(outcomes.stream().mapToInt(Outcome::code).toArray()))
        .number(3, changes)
        .message(4, point.write())
        .toBytes();
  }

  static Applied read(ProtoMessage in) {
    Bytes codes = in.bytes(2);
    return new Applied(
        in.number(1),
        IntStream.range(0, codes.size()).mapToObj(at -> Outcome.ofCode(codes.get(at))).toList(),
        (int) in.number(3),
        RecoveryPoint.read(in.message(4)));
  }
}
