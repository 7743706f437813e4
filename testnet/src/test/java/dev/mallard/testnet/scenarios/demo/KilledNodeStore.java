package dev.mallard.testnet.scenarios.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.journal.JournalColumns;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreDatabase.Mode;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The durable state that a killed node will recover, read from a copy of its store before it
 * restarts.
 *
 * @param executed the number up to which all incoming bundles were executed in a finalized block
 * @param held the headers of the stored incoming bundles beyond {@code executed}, by number
 * @param highWater the number of the last outgoing bundle that the node may have attested; 0 if
 *     none
 * @param attested the stored statements of the outgoing bundles that the node may have attested, by
 *     number
 */
public record KilledNodeStore(
    long executed, Map<Long, BundleHeader> held, long highWater, Map<Long, Attestation> attested) {
  private static final String DATABASE = "db";

  /**
   * Copies a killed node's store and opens the copy as the node would. The original stays as the
   * kill left it.
   *
   * @param copy the folder for the copy, which must not exist yet
   */
  public static KilledNodeStore read(
      Path data, Path copy, StoreIdentity identity, StreamId incoming) throws IOException {
    Path database = Files.createDirectories(copy.resolve(DATABASE));
    try (Stream<Path> files = Files.list(data.resolve(DATABASE))) {
      for (Path file : files.toList()) {
        Files.copy(file, database.resolve(file.getFileName()));
      }
    }
    StoreLimits limits = StoreLimits.defaults();
    Map<Long, BundleHeader> held = new HashMap<>();
    RecoveredDestination destination;
    RecoveredSource source;
    try (BridgeStore store = BridgeStore.open(copy, identity, limits)) {
      destination = store.loadDestination(incoming);
      source = store.loadSource(incoming.reverse());
      for (BundleHeader header : destination.held()) {
        assertEquals(header, store.readInbound(incoming, header.sequence()).orElseThrow().header());
        held.put(header.sequence(), header);
      }
    }
    long highWater = source.highWater().map(Attestation::sequence).orElse(0L);
    assertEquals(source.lastSequence(), highWater, "cursor and high-water mark are one commit");
    Map<Long, Attestation> attested = new HashMap<>();
    try (StoreDatabase records =
        StoreDatabase.open(copy, database, limits, BridgeStore.FAMILIES, Mode.WRITE)) {
      for (long sequence = 1; sequence <= highWater; sequence++) {
        long number = sequence;
        JournalColumns.ATTESTED
            .get(records, StoreKeys.numbered(incoming.reverse(), sequence))
            .ifPresent(statement -> attested.put(number, statement));
      }
    }
    return new KilledNodeStore(destination.executedSequence(), held, highWater, attested);
  }

  /**
   * Describes each statement (attestation, ack or bundle) that a node sent and that this store has
   * no record of. Also lists the node's statements that contradict each other. For a correct node
   * the list is empty, because it stores a statement durably before sending it.
   *
   * @param executedFinal the number of incoming bundles that the node's chain had executed in a
   *     finalized block; the node may acknowledge these without holding them ([ACK-1])
   */
  public List<String> unbackedStatements(
      ObservedMessages.Statements statements, long executedFinal) {
    List<String> missing = new ArrayList<>();
    long done = Math.max(executed, executedFinal);
    for (long sequence = done + 1; sequence <= statements.acknowledged(); sequence++) {
      if (!held.containsKey(sequence)) {
        missing.add("acknowledged bundle " + sequence + ", which is not held");
      }
    }
    for (long sequence : statements.held().tailSet(done, false)) {
      BundleHeader broadcast = statements.broadcast().get(sequence);
      if (!held.containsKey(sequence)) {
        missing.add("claimed to hold bundle " + sequence + ", which is not held");
      } else if (broadcast != null && !broadcast.equals(held.get(sequence))) {
        missing.add("broadcast " + broadcast + ", but holds " + held.get(sequence));
      }
    }
    statements
        .attested()
        .forEach((sequence, statement) -> {
          if (!Optional.of(statement).equals(Optional.ofNullable(attested.get(sequence)))) {
            missing.add("attested " + statement + ", but has stored " + attested.get(sequence));
          }
        });
    if (statements.sent() > highWater) {
      missing.add(
          "sent bundle " + statements.sent() + " to the other chain, which it has not built");
    }
    missing.addAll(statements.contradictions());
    return missing;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "executed up to %d, held %s, attested up to %d",
        executed,
        held.keySet().stream().sorted().toList(),
        highWater);
  }
}
