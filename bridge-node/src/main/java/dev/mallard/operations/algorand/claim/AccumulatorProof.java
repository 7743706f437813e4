package dev.mallard.operations.algorand.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Proves to the Outbox that it sent an entry, by having it record the stream's accumulator at that
 * entry. The proof works back from the current accumulator, in batches of entry hashes. The batches
 * have fixed boundaries, so that an interrupted proof can resume.
 */
record AccumulatorProof(Claimant claimant, EntryLog outgoing, MessageId id) {
  private static final int BATCH_ENTRIES = 127;
  private static final long BATCH_MICROALGOS = Deposits.ACCUMULATOR + 4_000;
  private static final long ENTRY_MICROALGOS = 250;

  Step step() throws IOException {
    long later = count() - id.index();
    long groups = 1 + Math.ceilDiv(later, BATCH_ENTRIES);
    return new Step(
        "prove to the Outbox that "
            + id
            + " was sent"
            + (groups == 1 ? "" : ", in up to " + groups + " groups"),
        groups * BATCH_MICROALGOS + later * ENTRY_MICROALGOS,
        () -> isRecorded(id.index()),
        Work.later(this::prove));
  }

  /**
   * Plans the batches, starting from the lowest batch boundary whose accumulator the Outbox has
   * recorded. If there is none, the Outbox first records its current accumulator.
   */
  private Work prove() throws IOException {
    long before = count();
    OptionalLong boundary = firstRecorded(id.index(), before, BATCH_ENTRIES);
    if (boundary.isPresent()) {
      return proveBackFrom(boundary.getAsLong());
    }
    if (isRecorded(before)) {
      return proveBackFrom(before);
    }
    return Work.inOrder(
        claimant.group(outbox().noteAcc(claimant.signer(), destination())),
        Work.later(() -> proveBackFrom(recordedSince(before))));
  }

  private Work proveBackFrom(long recorded) throws IOException {
    List<LoggedEntry> entries = outgoing.range(id.index(), recorded);
    List<Work> batches = new ArrayList<>();
    int to = entries.size() - 1;
    while (to > 0) {
      int from = (to - 1) / BATCH_ENTRIES * BATCH_ENTRIES;
      List<Hash32> hashes =
          entries.subList(from + 1, to + 1).stream().map(LoggedEntry::hash).toList();
      batches.add(
          claimant.group(
              outbox()
                  .noteFormerAcc(
                      claimant.signer(),
                      destination(),
                      id.index() + from,
                      entries.get(from).acc(),
                      hashes)));
      to = from;
    }
    return new Work.Sequence(batches);
  }

  private long recordedSince(long before) throws IOException {
    return firstRecorded(before, count(), 1)
        .orElseThrow(() ->
            new IOException(
                "algod does not show the recorded accumulator yet: repeat this command"));
  }

  private OptionalLong firstRecorded(long first, long last, int step) throws IOException {
    for (long count = first; count <= last; count += step) {
      if (isRecorded(count)) {
        return OptionalLong.of(count);
      }
    }
    return OptionalLong.empty();
  }

  private boolean isRecorded(long count) throws IOException {
    return claimant.chain().reader().accumulator(destination(), count).isPresent();
  }

  private long count() throws IOException {
    return claimant.stream(destination()).count();
  }

  private OutboxClient outbox() {
    return claimant.chain().apps().outbox();
  }

  private RsmId destination() {
    return id.stream().destination();
  }
}
