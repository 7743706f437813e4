package dev.mallard.testnet.bench.contender;

import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.Clusters;
import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.cluster.Replica;
import dev.mallard.testnet.bench.cluster.Sink;
import dev.mallard.testnet.bench.cluster.SourceLimit;
import dev.mallard.testnet.bench.network.Hosts;
import dev.mallard.testnet.harness.process.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The common alternative to a direct protocol: a Kafka topic between the clusters. Each source
 * replica writes its share of the batches, and each destination replica reads all of them.
 */
public final class KafkaContender implements Contender {
  public static final Contender KAFKA = new KafkaContender();

  private static final String TOPIC = "log";
  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

  /**
   * The Kafka producer's timeout for a send. It is long because, on the simulated WAN, transmitting
   * a full producer buffer can take tens of seconds.
   */
  private static final Duration ARRIVAL_TIMEOUT = Duration.ofMinutes(3);

  private static final Duration POLL = Duration.ofMillis(100);
  private static final int WARM_MILLIS = 8_000;

  private KafkaContender() {}

  @Override
  public String title() {
    return "kafka";
  }

  @Override
  public String guarantees() {
    return "no loss while two of three brokers are up; brokers and network trusted";
  }

  @Override
  public Protection protection() {
    return Protection.PLAIN;
  }

  @Override
  public int helpers() {
    return KafkaBrokers.COUNT;
  }

  /** Counts the messages beyond a gap too, because Kafka does not order its partitions. */
  @Override
  public long delivered(Clusters clusters) {
    List<Long> received =
        Clusters.alive(clusters.destinations())
            .map(replica -> replica.sink().receivedMessages())
            .sorted()
            .toList();
    return received.get((received.size() - 1) / 2);
  }

  /** Returns a longer warm-up, because the brokers are newly started JVMs. */
  @Override
  public int warmUpMillis() {
    return WARM_MILLIS;
  }

  @Override
  public Running start(
      Clusters clusters, BenchScenario scenario, Batches batches, SourceLimit limit, Path folder)
      throws IOException {
    List<Replica> sources = Clusters.alive(clusters.sources()).toList();
    Traffic traffic =
        new Traffic(
            new KafkaBrokers(clusters.hosts(), clusters.all().size(), folder), sources.size());
    try {
      traffic.createTopic(clusters.hosts(), clusters.all().size());
      for (Replica replica : Clusters.alive(clusters.destinations()).toList()) {
        traffic.begin(
            clusters, replica, () -> traffic.read(replica.sink(), scenario.network().isSlow()));
      }
      for (int i = 0; i < sources.size(); i++) {
        int share = i;
        traffic.begin(clusters, sources.get(i), () -> traffic.write(share, batches, limit));
      }
      return traffic;
    } catch (IOException | RuntimeException e) {
      traffic.close();
      throw e;
    }
  }

  private static final class Traffic implements Running {
    private final KafkaBrokers brokers;

    private final int writers;

    /**
     * The number of partitions of the topic: each writing replica has as many as there are brokers.
     */
    private final int partitions;

    private final List<Thread> threads = new ArrayList<>();
    private final List<KafkaProducer<byte[], byte[]>> producers = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private volatile boolean isClosed;

    Traffic(KafkaBrokers brokers, int writers) {
      this.brokers = brokers;
      this.writers = writers;
      this.partitions = writers * KafkaBrokers.COUNT;
    }

    void createTopic(Hosts hosts, int host) throws IOException {
      hosts.run(
          host,
          () -> {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers.addresses()))) {
              boolean isReady =
                  Await.until(START_TIMEOUT, () -> brokersIn(admin) == KafkaBrokers.COUNT);
              if (!isReady) {
                brokers.check();
                throw new IOException("the Kafka brokers did not form a cluster");
              }
              NewTopic topic = new NewTopic(TOPIC, partitions, (short) KafkaBrokers.COUNT);
              var _ = admin.createTopics(List.of(topic)).all().get();
              if (!Await.until(START_TIMEOUT, () -> areLeadersReady(admin))) {
                throw new IOException("the Kafka topic's partitions have no leaders");
              }
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            } catch (ExecutionException e) {
              throw new IOException("cannot create the Kafka topic: " + e.getMessage(), e);
            }
          });
    }

    /** Returns whether each partition's leader responds. A new topic refuses writes until then. */
    private boolean areLeadersReady(Admin admin) {
      Map<TopicPartition, OffsetSpec> all = new HashMap<>();
      for (int partition = 0; partition < partitions; partition++) {
        all.put(new TopicPartition(TOPIC, partition), OffsetSpec.latest());
      }
      try {
        return admin.listOffsets(all).all().get().size() == partitions;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      } catch (ExecutionException notYet) {
        return false;
      }
    }

    private static int brokersIn(Admin admin) {
      try {
        return admin.describeCluster().nodes().get().size();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return 0;
      } catch (ExecutionException notYet) {
        return 0;
      }
    }

    /** Runs a task on a new thread on the given replica's host. */
    void begin(Clusters clusters, Replica replica, Runnable work) throws IOException {
      clusters.run(
          replica,
          () -> {
            Thread thread = new Thread(work, "kafka-" + replica.id());
            thread.setUncaughtExceptionHandler((t, bug) -> failure.compareAndSet(null, bug));
            thread.start();
            threads.add(thread);
          });
    }

    void write(int share, Batches batches, SourceLimit limit) {
      int timeoutMillis = (int) ARRIVAL_TIMEOUT.toMillis();
      Map<String, Object> options =
          Map.ofEntries(
              Map.entry("bootstrap.servers", brokers.addresses()),
              Map.entry("acks", "all"),
              // If a new partition refuses an idempotent producer's first batch and accepts its
              // second, the first is retried until it times out (KAFKA-15591). The sinks need no
              // order, and ignore duplicates.
              Map.entry("enable.idempotence", false),
              Map.entry("request.timeout.ms", timeoutMillis),
              Map.entry("delivery.timeout.ms", timeoutMillis + 1_000),
              Map.entry("max.block.ms", timeoutMillis),
              Map.entry("linger.ms", 5),
              Map.entry("buffer.memory", 8L << 20),
              Map.entry("batch.size", 1 << 19),
              Map.entry("max.request.size", 2 * Batches.MESSAGE_BYTES_MAX),
              Map.entry("key.serializer", ByteArraySerializer.class),
              Map.entry("value.serializer", ByteArraySerializer.class));
      try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(options)) {
        producers.add(producer);
        for (long batch = 1; !isClosed && limit.mayEmit(batch); batch++) {
          if (batch % writers == share) {
            int partition = (int) (batch % partitions);
            byte[] value = batches.batch(batch).toArrayUnsafe();
            var _ =
                producer.send(
                    new ProducerRecord<>(
                        TOPIC, partition, Bytes.ofUnsignedLong(batch).toArray(), value),
                    (metadata, error) ->
                        Optional.ofNullable(error)
                            .ifPresent(cause -> failure.compareAndSet(null, cause)));
          }
        }
      }
    }

    void read(Sink sink, boolean isSlow) {
      Map<String, Object> options =
          Map.of(
              "bootstrap.servers",
              brokers.addresses(),
              // On a limited network, a response of the default 50 MiB would outlast the
              // measurement.
              "fetch.max.bytes",
              isSlow ? 1 << 20 : 50 << 20,
              "request.timeout.ms",
              (int) ARRIVAL_TIMEOUT.toMillis(),
              "fetch.min.bytes",
              1 << 16,
              "max.partition.fetch.bytes",
              4 << 20,
              "key.deserializer",
              ByteArrayDeserializer.class,
              "value.deserializer",
              ByteArrayDeserializer.class);
      try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(options)) {
        List<TopicPartition> all =
            IntStream.range(0, partitions).mapToObj(p -> new TopicPartition(TOPIC, p)).toList();
        consumer.assign(all);
        consumer.seekToBeginning(all);
        while (!isClosed) {
          for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
            sink.accept(Bytes.wrap(record.key()).toLong(), Bytes.wrap(record.value()));
          }
        }
      }
    }

    @Override
    public void check() {
      brokers.check();
      if (failure.get() != null) {
        throw new IllegalStateException("a replica stopped", failure.get());
      }
    }

    @Override
    public long helperCpuNanos() {
      return brokers.cpuNanos();
    }

    @Override
    public void close() {
      isClosed = true;
      producers.forEach(producer -> producer.close(Duration.ZERO)); // Do not wait for the brokers.
      for (Thread thread : threads) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
      brokers.close();
    }
  }
}
