package dev.mallard.picsou.internal.net.vertx;

import io.netty.channel.ChannelHandlerContext;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

/**
 * Confines all use of {@code io.vertx.core.internal}, which any Vert.x release may change, to one
 * class.
 */
public final class VertxInternals {
  private VertxInternals() {}

  /** Returns the socket's handler context in its Netty pipeline. */
  public static ChannelHandlerContext netty(NetSocket socket) {
    return ((NetSocketInternal) socket).channelHandlerContext();
  }

  /** Returns the Netty handler context of an HTTP server connection. */
  public static ChannelHandlerContext netty(HttpConnection connection) {
    return ((HttpServerConnection) connection).channelHandlerContext();
  }

  /**
   * Sets a handler that receives the socket's Netty buffers without a copy. The handler must
   * release them.
   */
  public static void onMessage(NetSocket socket, Handler<Object> handler) {
    ((NetSocketInternal) socket).messageHandler(handler);
  }

  /** Writes a Netty buffer without a copy. */
  public static void write(NetSocket socket, Object buffer) {
    var _ = ((NetSocketInternal) socket).writeMessage(buffer);
  }

  /** Creates a context on the next event loop, regardless of the calling thread. */
  public static Context newEventLoopContext(Vertx vertx) {
    return ((VertxInternal) vertx).createEventLoopContext();
  }

  /**
   * Runs a task on a context, or drops it if that context's event loop has stopped. Event loops
   * stop independently, so during a shutdown one can still hand tasks to another that has stopped.
   */
  public static void runUnlessStopped(Context context, Runnable task) {
    try {
      context.runOnContext(ignored -> task.run());
    } catch (RejectedExecutionException rejected) {
      if (!((ContextInternal) context).nettyEventLoop().isShuttingDown()) {
        throw rejected;
      }
    }
  }

  /** Sets a timer that fires on the given context, and returns its id. */
  public static long setTimer(Context context, long millis, Handler<Long> handler) {
    return ((ContextInternal) context).setTimer(millis, handler);
  }

  /** Looks up all addresses of a name without blocking. */
  public static void resolveAll(
      Vertx vertx, String name, Handler<AsyncResult<List<InetSocketAddress>>> handler) {
    ((VertxInternal) vertx).nameResolver().resolveAll(name, handler);
  }
}
