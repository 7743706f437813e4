package dev.mallard.testnet.harness.node;

import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks a node's peer connections so that they can all be dropped at once. While a {@link
 * Partition} is active, open connections are closed, and new inbound and outbound connections are
 * closed before any data is sent. Chain RPC and the REST API are not affected.
 */
final class PeerSwitch {
  private static final Logger LOG = LoggerFactory.getLogger(PeerSwitch.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Partition partition;
  private final ChannelGroup sockets = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private volatile boolean isPartitioned;

  private PeerSwitch(Partition partition) {
    this.partition = partition;
  }

  /** Returns a switch that polls the partition file for the rest of the process's life. */
  static PeerSwitch watching(Partition partition) throws IOException {
    PeerSwitch peers = new PeerSwitch(partition);
    peers.poll();
    Thread.ofPlatform().daemon().name("peer-switch").start(peers::run);
    return peers;
  }

  /**
   * Registers a new connection, and closes it if the node is partitioned. May be called from any
   * thread.
   */
  void onSocket(Channel socket) {
    sockets.add(socket);
    if (isPartitioned) {
      var _ = socket.close();
    }
  }

  private void run() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        poll();
      }
    } catch (IOException e) {
      LOG.error(
          "cannot read the partition file; this node can no longer be partitioned or healed", e);
    }
  }

  private void poll() throws IOException {
    boolean isPartitionActive = partition.isActive();
    if (isPartitionActive == isPartitioned) {
      return;
    }
    isPartitioned = isPartitionActive;
    if (isPartitioned) {
      LOG.info("partitioned from all peers by `mallard testnet partition`");
      var _ = sockets.close();
    } else {
      LOG.info("partition healed; peer connections are allowed again");
    }
  }
}
