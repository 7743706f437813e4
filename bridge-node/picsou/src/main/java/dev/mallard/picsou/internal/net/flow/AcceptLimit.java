package dev.mallard.picsou.internal.net.flow;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/**
 * Stops accepting connections while the maximum number of inbound sockets is open ([G-4]). Further
 * connections wait in the operating system's bounded backlog. One thread accepts sockets and
 * another closes the rejected ones, so without this limit a flood could exhaust the process's file
 * descriptors whenever the closing thread falls behind.
 */
public final class AcceptLimit extends ChannelInboundHandlerAdapter {
  private final IntSupplier socketsMax;
  private final AtomicBoolean isInstalled = new AtomicBoolean();

  /**
   * The number of accepted sockets that are still open. Accessed only on the listening socket's
   * event loop.
   */
  private int open;

  public AcceptLimit(IntSupplier socketsMax) {
    this.socketsMax = socketsMax;
  }

  /**
   * Installs this handler on the listening socket; later calls do nothing. Vert.x exposes the
   * listening socket only as the parent of an accepted socket.
   */
  public void install(Channel accepted) {
    if (!isInstalled.getAndSet(true)) {
      accepted.parent().pipeline().addFirst(this);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    if (accepted instanceof Channel socket) {
      open++;
      updateAutoRead(context.channel());
      socket
          .closeFuture()
          .addListener(closed -> context.executor().execute(() -> onSocketClosed(context)));
    }
    context.fireChannelRead(accepted);
  }

  private void onSocketClosed(ChannelHandlerContext context) {
    open--;
    updateAutoRead(context.channel());
  }

  private void updateAutoRead(Channel listening) {
    if (listening.isOpen()) {
      listening.config().setAutoRead(open < socketsMax.getAsInt());
    }
  }
}
