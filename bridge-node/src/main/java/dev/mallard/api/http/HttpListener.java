package dev.mallard.api.http;

import dev.mallard.config.ApiToken;
import dev.mallard.config.NodeConfig;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Serves operations and the web UI, one request a connection
 * (docs/adr/0009-rest-answers-one-request-a-connection.md).
 */
public final class HttpListener {
  private static final int READ_BYTES = 2_048;

  private HttpListener() {}

  /**
   * Listens until the event loop ends.
   *
   * @return the port
   * @throws IOException with the remedy
   */
  public static int listen(
      EventLoopGroup eventLoop,
      NodeConfig.Api config,
      ApiLimits limits,
      List<Operation> operations,
      Page page,
      FaultLog faults)
      throws IOException {
    Origins origins = new Origins(config.allowedOrigins());
    RequestFilter filter = new RequestFilter(config, token(config), origins, limits, page);
    Call.Shared shared =
        new Call.Shared(
            limits,
            new ConnectionMemoryBudget(limits.roomBytes()),
            new ConnectionMemoryBudget(limits.events().streamsMax()),
            origins,
            new Routes(filter, operations, page, faults)::answer);
    ChannelFuture listening =
        new ServerBootstrap()
            .group(eventLoop)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.ALLOCATOR, UnpooledByteBufAllocator.DEFAULT)
            .childOption(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(READ_BYTES))
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    Call.begin(channel, shared);
                  }
                })
            .bind(config.host(), config.port())
            .awaitUninterruptibly();
    if (!listening.isSuccess()) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "REST cannot listen on api.host %s, api.port %d (%s): choose a free port or an address of this machine",
              config.host(),
              config.port(),
              listening.cause().getMessage()),
          listening.cause());
    }
    return ((InetSocketAddress) listening.channel().localAddress()).getPort();
  }

  private static Optional<ApiToken> token(NodeConfig.Api config) throws IOException {
    if (config.tokenFile().isPresent()) {
      return Optional.of(ApiToken.read(config.tokenFile().get()));
    }
    if (!config.isLoopback()) {
      throw new IOException(
          "api.host "
              + config.host()
              + " is no loopback address: set api.token-file, or api.host to 127.0.0.1");
    }
    return Optional.empty();
  }
}
