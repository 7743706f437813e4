package dev.mallard.node.store;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;

import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * Measures the store's commit throughput, resident memory and disk usage. Run it by hand with the
 * arguments {@code FOLDER BUNDLES BODY_BYTES IN_FLIGHT}.
 */
final class StoreBenchmark {
  private static final int RETAINED = 1_024;

  private StoreBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Path folder = Path.of(arguments[0]);
    long bundles = Long.parseLong(arguments[1]);
    int bodyBytes = Integer.parseInt(arguments[2]);
    int inFlightMax = Integer.parseInt(arguments[3]);
    out.println("resident before: " + resident());
    try (BridgeStore store =
        BridgeStore.open(folder, StoreFixtures.identity(), StoreLimits.defaults())) {
      out.println("resident open: " + resident());
      Semaphore inFlight = new Semaphore(inFlightMax);
      long startNanos = System.nanoTime();
      for (long sequence = 1; sequence <= bundles; sequence++) {
        inFlight.acquire();
        CompletableFuture<Void> _ =
            store
                .commit(step(sequence, bodyBytes))
                .whenComplete((nothing, failure) -> inFlight.release());
      }
      inFlight.acquire(inFlightMax);
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      out.printf(
          Locale.ROOT,
          "%.0f commits/s, %d syncs%n",
          bundles / seconds,
          store.metrics().get(StoreMetrics.Counter.BATCHES));
      out.println("failure: " + store.failure() + ", resident after: " + resident());
    }
    try (var files = Files.walk(folder.resolve("db"))) {
      out.println("disk bytes: " + files.mapToLong(file -> file.toFile().length()).sum());
    }
    long startedAt = System.nanoTime();
    BridgeStore.open(folder, StoreFixtures.identity(), StoreLimits.defaults()).close();
    out.printf(Locale.ROOT, "reopened in %.0f ms%n", (System.nanoTime() - startedAt) / 1e6);
  }

  private static List<StoreWrite> step(long sequence, int bodyBytes) {
    List<StoreWrite> step = new ArrayList<>(StoreFixtures.built(sequence));
    step.set(
        1,
        new StoreWrite.Outbound(
            StoreFixtures.header(StoreFixtures.OUT, sequence),
            StoreFixtures.body(sequence, bodyBytes)));
    if (sequence > RETAINED) {
      long prunedSequence = sequence - RETAINED;
      step.add(
          new StoreWrite.QuackFrontier(
              StoreFixtures.OUT, prunedSequence, StoreFixtures.acks(prunedSequence)));
      step.add(
          new StoreWrite.InboundExecuted(
              IN, prunedSequence, prunedSequence * StoreFixtures.ENTRIES));
      step.add(new StoreWrite.InboundDropped(IN, prunedSequence));
    }
    step.add(new StoreWrite.Inbound(StoreFixtures.inbound(sequence)));
    return step;
  }

  private static String resident() throws Exception {
    return Files.readAllLines(Path.of("/proc/self/status")).stream()
        .filter(line -> line.startsWith("VmRSS"))
        .findFirst()
        .orElse("unknown");
  }
}
