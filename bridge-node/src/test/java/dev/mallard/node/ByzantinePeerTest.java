package dev.mallard.node;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.fixture.TestPorts;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.IndexObserver;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.bundle.BundleBuilder;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.host.LoopLimits;
import dev.mallard.picsou.internal.host.PeerVertx;
import dev.mallard.picsou.internal.host.ThreadLoop;
import dev.mallard.picsou.internal.host.ThreadWorkers;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.net.LogLines;
import dev.mallard.picsou.internal.net.PeerNetwork;
import dev.mallard.picsou.internal.net.PeerNetworkOptions;
import dev.mallard.picsou.internal.net.connection.PeerListener;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.PeerRouter;
import dev.mallard.picsou.internal.replica.UnusedSubmitter;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.StreamMemory;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a Byzantine validator costs a replica little work. The validator has valid keys and
 * sends invalid messages as fast as it can, over TLS, to a replica on real threads.
 */
@Tag("G-4")
@Tag("RECV-1")
class ByzantinePeerTest {
  private static final StreamId OUT = Blocks.STREAM;
  private static final StreamId IN = OUT.reverse();
  private static final String HOST = "127.0.0.1";
  private static final int MESSAGES = 60_000;
  private static final int SIGNERS = 3;
  private static final int BUNDLES = 100;

  /**
   * The maximum number of invalid messages whose signatures the replica may check: the 30 that it
   * tolerates before a ban, plus those already queued for checking when the ban starts.
   */
  private static final int INVALID_MESSAGES_MAX = 30 + 2 * BUNDLES;

  private static final BridgeAddress INBOX = Validators.key(100).address();
  private static final Signature JUNK = new Signature(Bytes.repeat((byte) 1, Signature.BYTES));

  private final StakeTable local = Validators.ofSource(OUT, 25, 25, 25, 25).table();
  private final StakeTable remote = Validators.ofDestination(OUT, 25, 25, 25, 25).table();
  private final Vertx vertx = Vertx.vertx();
  private final CountingScheme scheme = new CountingScheme();
  private final ThreadWorkers workers = new ThreadWorkers("test", 2, 8192);
  private final AtomicInteger disconnects = new AtomicInteger();
  private final LogLines log = new LogLines("dev.mallard");
  private final Map<ReplicaId, Endpoint> endpoints = new HashMap<>();

  @TempDir private Path folder;

  @AfterEach
  void close() throws IOException {
    log.close();
    workers.close();
    PeerVertx.await(vertx.close());
  }

  @Test
  void invalidAttestationSignaturesAreContained() throws IOException {
    Attestation attestation = Attestations.of(Blocks.bundles(1).getFirst().header());
    assertFloodIsContained(
        local.replica(1),
        i -> new PeerMessage.AttestationMessage(new SignedAttestation(attestation, JUNK)));
  }

  @Test
  void invalidCertificatesAreContained() throws IOException {
    Certificate junk = junk(Blocks.bundles(1).getFirst());
    assertFloodIsContained(local.replica(1), i -> new PeerMessage.CertificateMessage(junk));
  }

  @Test
  void forgedBundlesAreContained() throws IOException {
    List<BlockEntries> blocks = new ArrayList<>();
    for (int i = 1; i <= BUNDLES; i++) {
      blocks.add(Blocks.block(100 + i, List.of(Blocks.entry(i, 8192, 50_000))));
    }
    List<BuiltBundle> bundles =
        new BundleBuilder(IN, Epoch.FIRST, BundleLimits.V1, new KeccakAccumulator())
            .build(0, Hash32.ZERO, blocks);
    assertFloodIsContained(
        remote.replica(1),
        i -> {
          BuiltBundle bundle = bundles.get(i % bundles.size());
          return new PeerMessage.BundleMessage(
              new OfferedBundle(bundle.header(), bundle.body(), junk(bundle)), BUNDLES, 0);
        });
  }

  private static Certificate junk(BuiltBundle bundle) {
    BitSet signers = new BitSet();
    signers.set(0, SIGNERS);
    return new Certificate(
        Attestations.of(bundle.header()), signers, Collections.nCopies(SIGNERS, JUNK));
  }

  private void assertFloodIsContained(ReplicaId byzantine, IntFunction<PeerMessage> invalidMessages)
      throws IOException {
    ReplicaId victim = local.replica(0);
    endpoints.put(victim, new Endpoint(HOST, TestPorts.free()));
    endpoints.put(byzantine, new Endpoint(HOST, TestPorts.free()));
    try (BridgeStore store =
        BridgeStore.open(
            folder.resolve("store"),
            new StoreIdentity(OUT.source(), Validators.key(1).address(), List.of(OUT, IN)),
            StoreLimits.defaults())) {
      PeerRouter router = new PeerRouter(OUT.source(), Set.of(OUT.destination()));
      try (PeerNetwork network = network(victim, router);
          BridgeReplica replica = replica(network, store);
          PeerNetwork attacker = network(byzantine, new ByzantineListener())) {
        router.bind(network);
        router.add(replica);
        replica.start();
        PeerVertx.await(attacker.start());
        PeerVertx.await(network.start());
        waitFor("connected", () -> attacker.isConnected(victim));
        long startNanos = System.nanoTime();
        flood(attacker, victim, invalidMessages);
        waitFor("the peer is banned", () -> disconnects.get() > 0);
        waitFor("the worker queue is empty", () -> workers.queuedTasks() == 0);
        long seconds = 1 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);

        assertEquals("", replica.source().status().halted());
        assertEquals("", replica.destination().status().halted());
        int verified = scheme.recoveries.get();
        assertTrue(verified <= INVALID_MESSAGES_MAX + seconds, verified + " in " + seconds + " s");
        assertTrue(log.written().size() <= 10, () -> log.written().toString());
      }
    }
  }

  /** Sends invalid messages until the connection closes or {@code MESSAGES} have been sent. */
  private void flood(
      PeerNetwork attacker, ReplicaId victim, IntFunction<PeerMessage> invalidMessages) {
    for (int sent = 0; sent < MESSAGES && disconnects.get() == 0; ) {
      if (attacker.send(victim, invalidMessages.apply(sent))) {
        sent++;
      } else {
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  private PeerNetwork network(ReplicaId self, PeerListener listener) {
    boolean isLocal = self.rsm().equals(local.rsm());
    StakeTable own = isLocal ? local : remote;
    PeerNetwork network =
        new PeerNetwork(
            vertx,
            new PeerNetworkOptions(
                Validators.key(own.indexOf(self).orElseThrow() + 1),
                own,
                List.of(
                    new SigningDomain(OUT.source(), INBOX),
                    new SigningDomain(OUT.destination(), INBOX)),
                Optional.empty(),
                HOST,
                endpoints.get(self).port(),
                Optional.of(folder.resolve("contacts of " + own.indexOf(self).orElseThrow())),
                NetLimits.defaults(),
                Protection.SIGNED),
            listener,
            _ -> {});
    network.addPeers(isLocal ? remote : local);
    List.of(local, remote).forEach(table -> network.addRegistryEndpoints(registry(table)));
    return network;
  }

  /**
   * Returns a registry with endpoints for the two running nodes only; the other validators are
   * offline.
   */
  private Registry registry(StakeTable table) {
    return new Registry(
        table,
        table.validators().stream()
            .map(validator -> {
              Endpoint endpoint = endpoints.get(table.replica(validator.index()));
              return new RegistryEntry(validator, endpoint == null ? "" : endpoint.toString());
            })
            .toList());
  }

  private BridgeReplica replica(PeerNetwork network, BridgeStore store) throws IOException {
    return new BridgeReplica(
        new ReplicaValues(
            Topology.of(local, remote, 0),
            C3bParameters.defaults(),
            new DeliveryLimits(128, 64, 12),
            INBOX,
            INBOX,
            16,
            BundleLimits.V1,
            Optional.empty(),
            Routing.ALL_TO_ALL_MAX),
        new ReplicaPorts(
            name -> new ThreadLoop(name, new LoopLimits(16_384, 100, 100)),
            workers,
            workers,
            network,
            store,
            new IndexObserver(store.messages()),
            new DeliveryPort.ToChain(new UnusedSubmitter(), workers),
            Validators.key(1),
            scheme,
            () -> {},
            StreamMemory.unshared()));
  }

  private final class ByzantineListener implements PeerListener {
    @Override
    public void onMessages(ReplicaId from, List<PeerMessage> messages, Runnable processed) {
      processed.run();
    }

    @Override
    public void onConnected(ReplicaId peer) {}

    @Override
    public void onDisconnected(ReplicaId peer) {
      disconnects.incrementAndGet();
    }
  }

  private static final class CountingScheme implements SignatureScheme {
    private final SignatureScheme real = SignatureSchemes.fastest();
    private final AtomicInteger recoveries = new AtomicInteger();

    @Override
    public Signature sign(Hash32 digest, byte[] privateKey) {
      return real.sign(digest, privateKey);
    }

    @Override
    public Optional<BridgeAddress> recover(Hash32 digest, Signature signature) {
      recoveries.incrementAndGet();
      return real.recover(digest, signature);
    }

    @Override
    public BridgeAddress addressOf(byte[] privateKey) {
      return real.addressOf(privateKey);
    }
  }
}
