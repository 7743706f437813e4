package dev.mallard.testnet.campaign.node;

import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.watchdog.CallThreads;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.stake.Hash32;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.rpc.ModelEndpoint;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import dev.mallard.testnet.sim.time.Fibers;
import dev.mallard.testnet.sim.time.Timeline;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The network, clocks and threads of one node process, in virtual time. */
final class VirtualEnvironment
    implements RpcEnvironment, RpcEnvironment.Timer, NodeClock, CallThreads {

  private final CampaignNode node;
  private final Timeline time;
  private final Fibers fibers;
  private final BooleanSupplier isAlive;
  private final PlantedStalls stalls;

  VirtualEnvironment(CampaignNode node, CampaignWorld world, BooleanSupplier isAlive) {
    this.stalls = new PlantedStalls(node, world);
    this.node = node;
    this.time = world.time();
    this.fibers = world.fibers();
    this.isAlive = isAlive;
  }

  /** Returns a placeholder URL for an endpoint, whose port is the endpoint's position plus one. */
  static URI url(int position) {
    return URI.create("http://rpc.invalid:" + (position + 1));
  }

  @Override
  public Transport connect(URI url, Duration timeout, int responseBytesMax) {
    ModelEndpoint endpoint = node.endpoints().get(url.getPort() - 1);
    return request -> {
      byte[] response = endpoint.post(request, timeout);
      stalls.onRequest(request);
      return response;
    };
  }

  @Override
  public RpcEnvironment.Timer timer() {
    return this;
  }

  @Override
  public InstantSource wallClock() {
    return () -> Instant.ofEpochMilli(wallMillis());
  }

  @Override
  public void execute(Runnable task) {
    fibers.start(task, isAlive);
  }

  @Override
  public Runnable start(Runnable task) {
    return fibers.startInterruptible(task, isAlive);
  }

  @Override
  public void await(CompletableFuture<?> done) {
    fibers.await(done);
  }

  @Override
  public void watchHeads(URI url, Consumer<Optional<Hash32>> listener) {
    throw new IllegalStateException("campaign nodes do not subscribe to new heads");
  }

  @Override
  public void close() {
    // The simulated threads end when the node is killed, so there is nothing to release.
  }

  @Override
  public long nanoTime() {
    return TimeUnit.MILLISECONDS.toNanos(time.now());
  }

  @Override
  public void sleep(Duration duration) {
    fibers.sleep(Math.max(1, duration.toMillis()));
  }

  @Override
  public long nowMillis() {
    return time.now();
  }

  @Override
  public long wallMillis() {
    return 1000 * ModelChain.START_SECONDS + time.now() + node.clockErrorMillis();
  }

  /** Returns a pool whose tasks may block. */
  Workers blockingWorkers(int threads, int queueMax) {
    Deque<Runnable> queue = new ArrayDeque<>();
    return new Workers() {
      private int busy;

      @Override
      public void post(Runnable work, Runnable failed) {
        queue.add(() -> {
          try {
            work.run();
          } catch (SignerUnavailableException e) {
            failed.run();
          }
        });
        if (busy < threads) {
          busy++;
          execute(() -> {
            while (!queue.isEmpty()) {
              queue.remove().run();
            }
            busy--;
          });
        }
      }

      @Override
      public boolean offer(Runnable work, Runnable failed) {
        if (queue.size() >= queueMax) {
          return false;
        }
        post(work, failed);
        return true;
      }
    };
  }

  /**
   * Makes one RPC request hang for each of a node's {@code STUCK_FOLLOWER} and {@code
   * STUCK_SUBMITTER} faults.
   */
  static final class PlantedStalls {
    private final CampaignNode node;
    private final CampaignWorld world;
    private final List<Fault> unused;

    PlantedStalls(CampaignNode node, CampaignWorld world) {
      this.node = node;
      this.world = world;
      this.unused =
          new ArrayList<>(
              world.schedule().faults().stream()
                  .filter(
                      it -> node.has(it, Part.STUCK_FOLLOWER) || node.has(it, Part.STUCK_SUBMITTER))
                  .toList());
    }

    /**
     * Called on the simulated thread that has made an RPC request, before it gets the response.
     * Blocks that thread if a fault is due.
     */
    void onRequest(byte[] request) {
      long now = world.time().now();
      Optional<Fault> due =
          unused.stream()
              .filter(it -> it.overlaps(now, now) && isOf(it.part(), request))
              .findFirst();
      if (due.isPresent()) {
        unused.remove(due.get());
        world.fibers().hang(due.get().amount());
        world.trace(node.name() + " gets a late response");
      }
    }

    /**
     * Returns whether a request comes from the part of the node that the fault affects. Only the
     * follower reads the balance without the nonce, and only the submitter's simulation of a
     * delivery has a {@code from} field.
     */
    private static boolean isOf(Part part, byte[] request) {
      String text = new String(request, StandardCharsets.UTF_8);
      return part == Part.STUCK_FOLLOWER
          ? text.contains("eth_getBalance") && !text.contains("eth_getTransactionCount")
          : text.contains("\"from\"");
    }
  }
}
