package dev.mallard.testnet.bench.parts;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.quack.QuackTracker;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.scenarios.TemporaryFolder;
import dev.mallard.testnet.sim.plan.SimPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.NoBenchmarksException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** Benchmarks separately each operation that a node performs for a bundle of 50 transfers. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(3)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public class PartsBench {
  private static final int TRANSFERS = 50;
  private static final int TRANSFER_BYTES = 160;
  private static final int REPLICAS = 4;
  private static final int PAYLOAD_PERMUTATIONS = 61;
  private static final StreamId STREAM = new StreamId(new RsmId(1), new RsmId(2));

  private static final Signature SIGNATURE = new Signature(Bytes.wrap(new byte[Signature.BYTES]));

  private final List<OutboxEntry> entries =
      LongStream.rangeClosed(1, TRANSFERS).mapToObj(PartsBench::transfer).toList();
  private final EncodedEntries encoded = EntriesCodec.encode(entries);
  private final KeccakAccumulator accumulator = new KeccakAccumulator();
  private final StakeTable source = table(STREAM.source());
  private final StakeTable destination = table(STREAM.destination());
  private final TransmissionSchedule schedule =
      new TransmissionSchedule(source, destination, C3bParameters.defaults().quantum());
  private final QuackTracker quacks = new QuackTracker(destination, 0);
  private final byte[] payload = new byte[8_192];
  private final Hash32 digest = KeccakAccumulator.keccak(payload);
  private final SignatureScheme scheme = SignatureSchemes.fastest();
  private final BridgeKey key = BridgeKey.generate(scheme, new SecureRandom());
  private final Signature signed = key.sign(digest);
  private Optional<TemporaryFolder> folder = Optional.empty();
  private Optional<BridgeStore> store = Optional.empty();
  private long sequence;

  /** Runs the benchmarks whose name contains a match for {@code part}, and prints the results. */
  public static void run(String part, PrintWriter out) throws IOException {
    try {
      Collection<RunResult> results =
          new Runner(
                  new OptionsBuilder()
                      .include(PartsBench.class.getSimpleName() + "\\..*" + part)
                      .build())
              .run();
      out.println("\nA busy host only adds time, so use the fastest iteration for a lower bound.");
      for (RunResult result : results) {
        var iterations = result.getPrimaryResult().getStatistics();
        out.printf(
            Locale.ROOT,
            "%-18s fastest %9.3f µs, median %9.3f µs%n",
            result.getPrimaryResult().getLabel(),
            iterations.getMin(),
            iterations.getPercentile(50));
      }
      out.flush();
    } catch (NoBenchmarksException none) {
      throw new IOException(
          "no benchmark's name contains '" + part + "': see `mallard bench parts --help`", none);
    } catch (RunnerException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static OutboxEntry transfer(long index) {
    Bytes account = Bytes.repeat((byte) 7, BridgeAddress.ADDRESS_BYTES);
    return new OutboxEntry(
        index,
        account,
        account,
        200_000,
        2,
        0,
        BigInteger.TEN.pow(15),
        Bytes.repeat((byte) 1, TRANSFER_BYTES));
  }

  private static StakeTable table(RsmId rsm) {
    return SimPlan.newTable(
        rsm.value(), Collections.nCopies(REPLICAS, Stake.of(1)), FaultModel::bft);
  }

  /** Opens an empty store in a temporary folder. */
  @Setup(Level.Trial)
  public void open() throws IOException, StoreException {
    folder = Optional.of(new TemporaryFolder("mallard-parts"));
    ReplicaId self = source.replica(0);
    store =
        Optional.of(
            BridgeStore.open(
                folder.get().path(),
                new StoreIdentity(self.rsm(), self.key(), List.of(STREAM, STREAM.reverse())),
                StoreLimits.defaults()));
  }

  /** Closes and deletes the store. */
  @TearDown(Level.Trial)
  public void close() {
    store.ifPresent(BridgeStore::close);
    folder.ifPresent(TemporaryFolder::close);
  }

  /** Encodes the bundle's entries. */
  @Benchmark
  public EncodedEntries encode() {
    return EntriesCodec.encode(entries);
  }

  /** Decodes the bundle's entries, as for bytes received from a peer. */
  @Benchmark
  public Optional<List<OutboxEntry>> decode() {
    return EntriesCodec.decode(encoded.encoded(), 1, TRANSFERS);
  }

  /** Computes the accumulator over all entries ([OUT-1]). */
  @Benchmark
  public Hash32 hashChain() {
    Hash32 acc = Hash32.ZERO;
    for (OutboxEntry entry : entries) {
      acc = accumulator.extend(STREAM, acc, entry);
    }
    return acc;
  }

  /**
   * Computes keccak256 of the longest payload that an Outbox accepts from an application, which
   * takes 61 runs of the Keccak permutation.
   */
  @Benchmark
  public Hash32 keccak() {
    return KeccakAccumulator.keccak(payload);
  }

  /** Gives the cost of one Keccak permutation, with the absorption of its 136 bytes. */
  @Benchmark
  @OperationsPerInvocation(PAYLOAD_PERMUTATIONS)
  public Hash32 keccakPermutation() {
    return keccak();
  }

  /** Signs a digest, as for an attestation or an ack ([CERT-1]). */
  @Benchmark
  public Signature sign() {
    return key.sign(digest);
  }

  /** Recovers the signer of one signature, as in verifying a certificate ([CERT-2]). */
  @Benchmark
  public Optional<BridgeAddress> recover() {
    return scheme.recover(digest, signed);
  }

  /** Processes the acks of all replicas for one more bundle ([QUACK-1]). */
  @Benchmark
  public long quack() {
    sequence++;
    for (int replica = 0; replica < REPLICAS; replica++) {
      boolean _ =
          quacks.onAck(replica, sequence, new SignedAck(STREAM, Epoch.FIRST, sequence, SIGNATURE));
    }
    return quacks.quacked();
  }

  /** Computes the sender and receiver of the next bundle's first transmission ([SCHED-2]). */
  @Benchmark
  public SendPair schedule() {
    return schedule.firstPair(++sequence);
  }

  /** Commits the bundle to the journal, and waits until it is durable. */
  @Benchmark
  public void journal() {
    sequence++;
    BundleHeader header =
        new BundleHeader(
            STREAM,
            sequence,
            Epoch.FIRST,
            sequence,
            Hash32.ZERO,
            sequence,
            sequence,
            Hash32.ZERO,
            Hash32.ZERO);
    var _ = store.orElseThrow().commit(List.of(new StoreWrite.Outbound(header, encoded))).join();
  }
}
