package dev.mallard.testnet.sim.disk;

import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.testnet.sim.time.Timeline;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;

/** Measures the cost of a commit in the simulator. It is run manually. */
final class DiskBenchmark {
  private static final int BUNDLES = 200;
  private static final int ROUNDS = 1_000;

  private DiskBenchmark() {}

  public static void main(String[] arguments) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    measure(out, "Inbound", sequence -> List.of(Records.inbound(sequence)));
    measure(out, "Cursor, Outbound, HighWater", Records::built);
    measure(out, "QuackFrontier", sequence -> List.of(Records.frontier(sequence)));
  }

  private static void measure(PrintStream out, String label, LongFunction<List<StoreWrite>> step) {
    List<List<StoreWrite>> commits = new ArrayList<>();
    for (long sequence = 1; sequence <= BUNDLES; sequence++) {
      commits.add(step.apply(sequence));
    }
    long[] nanos = new long[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      Timeline timeline = new Timeline();
      VirtualDisk disk = new VirtualDisk("benchmark");
      long begun = System.nanoTime();
      VirtualJournal journal =
          new VirtualJournal(disk, Records.identity(), StoreLimits.defaults(), timeline, () -> 1);
      for (List<StoreWrite> commit : commits) {
        var _ = journal.commit(commit);
        while (timeline.advance(timeline.now() + 2)) {
          // The loop advances time until the fsync completes.
        }
      }
      nanos[round] = System.nanoTime() - begun;
    }
    Arrays.sort(nanos);
    out.printf(
        Locale.ROOT,
        "%s: %.2f microseconds per commit (median of rounds), one fsync each%n",
        label,
        nanos[ROUNDS / 2] / 1_000.0 / BUNDLES);
  }
}
