package dev.mallard.testnet.bench.contender;

import dev.mallard.picsou.Cluster;
import dev.mallard.picsou.Member;
import dev.mallard.picsou.MemberKey;
import dev.mallard.picsou.Picsou;
import dev.mallard.picsou.Receiver;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.Clusters;
import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.cluster.Replica;
import dev.mallard.testnet.bench.cluster.SourceLimit;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs both clusters as applications of the Picsou library, through its public API. Each replica
 * knows only its own progress.
 */
final class EmbeddedReplicas implements Contender.Running {
  private final Clusters clusters;
  private final Batches batches;
  private final Map<Replica, String> endpoints = new HashMap<>();
  private final Map<Replica, Picsou> running = new ConcurrentHashMap<>();
  private final List<Thread> senders = new ArrayList<>();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  private EmbeddedReplicas(Clusters clusters, Batches batches) {
    this.clusters = clusters;
    this.batches = batches;
  }

  /**
   * Connects the replicas, crashes those that the scenario wants offline, and starts transmitting.
   *
   * @param options chooses a replica's protection and storage
   */
  static EmbeddedReplicas start(
      Clusters clusters,
      BenchScenario scenario,
      Batches batches,
      SourceLimit limit,
      BiFunction<Picsou.Builder, Replica, Picsou.Builder> options)
      throws IOException {
    EmbeddedReplicas replicas = new EmbeddedReplicas(clusters, batches);
    try {
      replicas.connect(scenario, options);
    } catch (IOException | RuntimeException e) {
      replicas.close();
      throw e;
    }
    clusters.all().stream()
        .filter(replica -> scenario.isCrashed(replica.index()))
        .forEach(replicas::crash);
    Clusters.alive(clusters.sources())
        .forEach(replica ->
            replicas.senders.add(
                Thread.ofPlatform()
                    .name("source-" + replica.index())
                    .start(() -> replicas.transmit(replica, limit))));
    return replicas;
  }

  private void connect(
      BenchScenario scenario, BiFunction<Picsou.Builder, Replica, Picsou.Builder> options)
      throws IOException {
    int port = FreePorts.range(clusters.all().size());
    for (Replica replica : clusters.all()) {
      String address = clusters.address(replica);
      endpoints.put(replica, address + ":" + port);
      if (clusters.destinations().contains(replica)) {
        clusters.traffic().onListening(address, port);
      }
      port++;
    }
    Cluster source = cluster(clusters.source(), clusters.sources());
    Cluster destination = cluster(clusters.destination(), clusters.destinations());
    for (Replica replica : clusters.all().reversed()) {
      MemberKey key = MemberKey.of(replica.key().exportPrivateKey());
      Picsou.Builder builder =
          clusters.sources().contains(replica)
              ? Picsou.builder(key, source, destination)
              : Picsou.builder(key, destination, source);
      builder.instrument(new ReplicaInstruments(clusters, scenario, replica));
      clusters.run(replica, () -> running.put(replica, options.apply(builder, replica).start()));
    }
    clusters.destinations().forEach(this::receive);
    clusters.awaitConnected(
        replica -> picsou(replica).status().connectedPeers() == running.size() - 1);
  }

  private Cluster cluster(StakeTable table, List<Replica> replicas) {
    List<Member> members =
        replicas.stream()
            .map(replica ->
                new Member(
                    replica.id().key().toHex(),
                    table.stakeOf(replica.index()).units().longValueExact(),
                    Objects.requireNonNull(endpoints.get(replica))))
            .toList();
    return new Cluster(
        table.rsm().value(),
        members,
        table.faultModel().u().units().longValueExact(),
        table.faultModel().r().units().longValueExact(),
        0);
  }

  private Picsou picsou(Replica replica) {
    return Objects.requireNonNull(running.get(replica));
  }

  private void transmit(Replica replica, SourceLimit limit) {
    Picsou picsou = picsou(replica);
    try {
      for (long next = 1; limit.mayEmit(next); next++) {
        long batch = next;
        Optional<StakeTable> change = batches.table(batch);
        if (change.isPresent()) {
          picsou.transmitMembers(cluster(change.get(), clusters.sources()).at(batch));
        } else {
          picsou.transmit(batch, batches.batchBytes(), out -> batches.write(batch, out));
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (running.containsKey(replica)) {
        failure.compareAndSet(null, e);
      }
    }
  }

  private void receive(Replica replica) {
    Picsou picsou = picsou(replica);
    picsou.deliver(
        new Receiver() {
          @Override
          public void onEntry(long index, ByteBuffer payload) {
            replica.sink().accept(index, payload);
            picsou.confirm(index);
          }

          @Override
          public void onMembers(Cluster members) {
            long index = members.index();
            replica
                .sink()
                .accept(
                    index,
                    () ->
                        batches
                            .table(index)
                            .map(sent -> cluster(sent, clusters.sources()).at(index))
                            .equals(Optional.of(members)));
            picsou.confirm(index);
          }
        });
  }

  @Override
  public void check() {
    if (failure.get() != null) {
      throw new IllegalStateException("a replica stopped", failure.get());
    }
    // This call only detects a halted replica: every Picsou method throws once its replica has
    // halted.
    running.values().forEach(Picsou::nextIndex);
  }

  @Override
  public void crash(Replica replica) {
    replica.crash();
    Objects.requireNonNull(running.remove(replica)).close();
  }

  @Override
  public void close() {
    senders.forEach(Thread::interrupt);
    List.copyOf(running.keySet()).forEach(this::crash);
    try {
      for (Thread sender : senders) {
        sender.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
