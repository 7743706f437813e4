package dev.mallard.chain.etcd.share;

import com.google.protobuf.ByteString;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A cluster's progress in applying an incoming stream. Every transaction that writes replicated
 * keys also compares and updates this record, so each change is applied once even if nodes race.
 *
 * @param first the index of the entry with which {@code outcomes} begins; the ledger has accepted
 *     all earlier entries
 * @param outcomes the outcomes of the completed entries
 * @param changes the number of changes of the next entry that are already applied
 * @param total the number of changes ever received; a heartbeat adds none
 */
record Applied(
    long first,
    List<Outcome> outcomes,
    int changes,
    RecoveryPoint point,
    Staging staging,
    long total) {
  /**
   * Returns this progress rebased to a delivery that starts at the given entry index, which must
   * not be below {@link #first}.
   */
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

  /** Returns the progress after completing the next entry, which held {@code count} changes. */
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
