package dev.mallard.chain.etcd.share;

import com.google.protobuf.ByteString;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.generated.sharing.SharingProto;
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
 * @param total changes that were ever received; a heartbeat adds none
 */
record Applied(
    long first,
    List<Outcome> outcomes,
    int changes,
    RecoveryPoint point,
    Staging staging,
    long total) {
  /** The same for a delivery that begins with an entry, and not before {@link #first}. */
  Applied from(long index) {
    return index - first > outcomes.size()
        ? new Applied(index, List.of(), 0, point, staging, total)
        : new Applied(
            index,
            outcomes.subList((int) (index - first), outcomes.size()),
            changes,
            point,
            staging,
            total);
  }

  Applied within(int applied, RecoveryPoint reached) {
    return new Applied(first, outcomes, applied, reached, staging, total);
  }

  Applied with(Staging next, RecoveryPoint reached) {
    return new Applied(first, outcomes, changes, reached, next, total);
  }

  /** The next entry is done, and had so many changes. */
  Applied done(Outcome outcome, int count) {
    return new Applied(
        first,
        Stream.concat(outcomes.stream(), Stream.of(outcome)).toList(),
        0,
        point,
        staging,
        total + count);
  }

  Bytes toBytes() {
    SharingProto.Applied.Builder out =
        SharingProto.Applied.newBuilder()
            .setFirst(first)
            .setOutcomes(Protos.of(Bytes.of(outcomes.stream().mapToInt(Outcome::code).toArray())))
            .setChanges(changes)
            .setPoint(point.write())
            .setTotal(total);
    return Protos.bytes(staging.isOpen() ? out.setStaging(staging.write()) : out);
  }

  static Applied read(Bytes bytes) {
    SharingProto.Applied in = Protos.parse(SharingProto.Applied.parser(), bytes);
    ByteString codes = in.getOutcomes();
    return new Applied(
        in.getFirst(),
        IntStream.range(0, codes.size()).mapToObj(at -> Outcome.ofCode(codes.byteAt(at))).toList(),
        in.getChanges(),
        RecoveryPoint.read(in.getPoint()),
        Staging.read(in.getStaging()),
        in.getTotal());
  }
}
