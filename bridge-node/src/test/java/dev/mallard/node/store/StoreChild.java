package dev.mallard.node.store;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreLimits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.tuweni.bytes.Bytes;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * A child process that commits a scripted sequence of steps to a store, and prints each step's
 * number once it is durable. After the child has ended, the parent test opens the store and checks
 * it. Each step's writes are derived from its number alone.
 */
final class StoreChild implements AutoCloseable {
  static final int IN_FLIGHT_MAX = 32;
  static final int QUACK_LAG = 10;
  static final int EXECUTED_LAG = 5;
  static final int DROPPED_LAG = 8;

  private static final int BODY_BYTES = 3_000;

  private final Process process;
  private final BufferedReader lines;

  private StoreChild(Process process) {
    this.process = process;
    this.lines =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
  }

  /**
   * Starts a child process on the store in {@code folder}.
   *
   * @param wrapper a command prefix that executes its remaining arguments; may be empty
   * @param library the folder that {@link #unpackLibrary} filled, because the child's own disk may
   *     be too small for RocksDB's native library
   */
  static StoreChild start(List<String> wrapper, Path library, Path folder) throws IOException {
    List<String> command = new ArrayList<>(wrapper);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"));
    command.add("-Djava.library.path=" + library);
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), StoreChild.class.getName()));
    command.add(folder.toString());
    return new StoreChild(
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start());
  }

  /**
   * Unpacks RocksDB's native library into a folder for child processes, and returns that folder.
   */
  static Path unpackLibrary(Path folder) throws IOException {
    String name = Environment.getJniLibraryFileName("rocksdb");
    try (InputStream library = RocksDB.class.getResourceAsStream("/" + name)) {
      Files.copy(Objects.requireNonNull(library), folder.resolve(name));
    }
    return folder;
  }

  /** Returns the next line of the child's output, or null at the end of the output. */
  String readLine() throws IOException {
    return lines.readLine();
  }

  /** Kills the child as {@code kill -9} does, and waits for it to exit. */
  void kill() throws InterruptedException {
    // Process.destroyForcibly would discard the output that has not been read yet.
    process.toHandle().destroyForcibly();
    if (!process.waitFor(20, TimeUnit.SECONDS)) {
      throw new AssertionError("the child survived kill -9");
    }
  }

  /**
   * Parses a line of the child's output that reports a durable commit, and returns the commit's
   * number. Returns empty for any other line, including one that was truncated when the child was
   * killed.
   */
  static OptionalLong acknowledged(String line) {
    return line.matches("[0-9]+;")
        ? OptionalLong.of(Long.parseLong(line.substring(0, line.length() - 1)))
        : OptionalLong.empty();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  /**
   * Returns the test writes of the child's commit with the given number, which the store must
   * commit atomically.
   */
  static List<StoreWrite> step(long number) {
    List<StoreWrite> step = new ArrayList<>();
    step.add(new StoreWrite.Cursor(OUT, StoreFixtures.cursor(number), number));
    step.add(
        new StoreWrite.Outbound(
            StoreFixtures.header(OUT, number), StoreFixtures.body(number, BODY_BYTES)));
    step.add(new StoreWrite.HighWater(StoreFixtures.attestation(OUT, number)));
    step.add(new StoreWrite.OutboundCertified(StoreFixtures.certificate(OUT, number)));
    step.add(new StoreWrite.Inbound(StoreFixtures.inbound(number)));
    if (number > QUACK_LAG) {
      long quacked = number - QUACK_LAG;
      step.add(new StoreWrite.QuackFrontier(OUT, quacked, StoreFixtures.acks(quacked)));
    }
    if (number > EXECUTED_LAG) {
      long executed = number - EXECUTED_LAG;
      step.add(new StoreWrite.InboundExecuted(IN, executed, executed * StoreFixtures.ENTRIES));
    }
    if (number > DROPPED_LAG) {
      step.add(new StoreWrite.InboundDropped(IN, number - DROPPED_LAG));
    }
    return step;
  }

  /**
   * Updates the message index, so that unsynced writes are interleaved with synced ones, as in a
   * node.
   */
  private static void updateIndex(MessageIndex index, long number) {
    OutboxEntry entry =
        new OutboxEntry(
            number,
            Bytes.repeat((byte) 1, 20),
            Bytes.repeat((byte) 2, 20),
            1,
            0,
            0,
            BigInteger.ZERO,
            Bytes.EMPTY);
    index.onEntries(OUT, number, 1, List.of(entry), List.of(StoreFixtures.hash(number)));
    index.onStage(OUT, number, number, MessageStage.FINALIZED, number);
  }

  /**
   * Opens the store in the folder given as the only argument, and commits numbered batches of test
   * writes ("steps"), continuing after the last stored one, until a commit fails. Prints the number
   * of each durable step, then {@code failed REASON}, then the results of a further commit and of a
   * read.
   */
  public static void main(String[] arguments) throws Exception {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Path folder = Path.of(arguments[0]);
    try (BridgeStore store =
        BridgeStore.open(folder, StoreFixtures.identity(), StoreLimits.defaults())) {
      out.println("open");
      long next = store.loadSource(OUT).lastSequence() + 1;
      Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX);
      while (store.failure().isEmpty()) {
        inFlight.acquire();
        long number = next++;
        updateIndex(store.messages(), number);
        CompletableFuture<Void> _ =
            store
                .commit(step(number))
                .whenComplete((nothing, failure) -> {
                  if (failure == null) {
                    out.println(number + ";");
                  }
                  inFlight.release();
                });
      }
      inFlight.acquire(IN_FLIGHT_MAX);
      out.println("failed " + store.failure().orElseThrow().getMessage());
      out.println("later " + StoreFixtures.failureOf(store.commit(step(next))).getMessage());
      out.println("read " + store.loadSource(OUT).lastSequence());
    }
    out.println("closed");
  }
}
