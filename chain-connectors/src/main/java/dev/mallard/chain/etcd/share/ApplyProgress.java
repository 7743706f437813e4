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
 * @param changes the number of changes already applied from the first entry that is not completed
 * @param total the number of changes in all the batches that were ever applied or staged
 */
record ApplyProgress(
    long first,
    List<Outcome> outcomes,
    int changes,
    RecoveryPoint point,
    Staging staging,
    long total) {
  /**
   * Returns this progress without the outcomes of the entries before {@code index}, for a delivery
   * that starts at that entry. The index must not be below {@link #first}.
   */
  ApplyProgress startingAt(long index) {
    return index - first > outcomes.size()
        ? new ApplyProgress(index, List.of(), 0, point, staging, total)
        : new ApplyProgress(
            index,
            outcomes.subList((int) (index - first), outcomes.size()),
            changes,
            point,
            staging,
            total);
  }

  ApplyProgress withAppliedChanges(int applied, RecoveryPoint reached) {
    return new ApplyProgress(first, outcomes, applied, reached, staging, total);
  }

  ApplyProgress withStaging(Staging next, RecoveryPoint reached) {
    return new ApplyProgress(first, outcomes, changes, reached, next, total);
  }

  /** Returns the progress after completing the next entry, which held {@code count} changes. */
  ApplyProgress withEntryCompleted(Outcome outcome, int count) {
    return new ApplyProgress(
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
            .setPoint(point.toProto())
            .setTotal(total);
    return Protos.bytes(staging.isOpen() ? out.setStaging(staging.toProto()) : out);
  }

  static ApplyProgress read(Bytes bytes) {
    SharingProto.Applied in = Protos.parse(SharingProto.Applied.parser(), bytes);
    ByteString codes = in.getOutcomes();
    return new ApplyProgress(
        in.getFirst(),
        IntStream.range(0, codes.size()).mapToObj(at -> Outcome.ofCode(codes.byteAt(at))).toList(),
        in.getChanges(),
        RecoveryPoint.read(in.getPoint()),
        Staging.read(in.getStaging()),
        in.getTotal());
  }
}
