package dev.mallard.testnet.bench.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the bytes exchanged between the clusters at socket level, including headers and
 * encryption.
 */
public final class CrossTraffic {
  private final LongAdder bytes = new LongAdder();

  /**
   * The listening addresses of the destination replicas. A source replica's connection to one of
   * them counts as traffic between the clusters.
   */
  private final Set<InetSocketAddress> destinationAddresses = ConcurrentHashMap.newKeySet();

  /** Registers a destination replica's listening address. Call this before any replica dials it. */
  public void onListening(String address, int port) {
    destinationAddresses.add(new InetSocketAddress(address, port));
  }

  /** Starts counting a source replica's channel if it is connected to a destination replica. */
  public void watch(Channel channel) {
    if (channel.remoteAddress() instanceof InetSocketAddress remote
        && destinationAddresses.contains(remote)) {
      channel.pipeline().addFirst(new Counter());
    }
  }

  /** Returns the bytes counted so far, in both directions. */
  public long bytes() {
    return bytes.sum();
  }

  private final class Counter extends ChannelDuplexHandler {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      count(message);
      context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      count(message);
      var _ = context.write(message, promise);
    }

    private void count(Object message) {
      if (message instanceof ByteBuf buffer) {
        bytes.add(buffer.readableBytes());
      }
    }
  }
}
