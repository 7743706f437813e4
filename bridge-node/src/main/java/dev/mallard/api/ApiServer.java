package dev.mallard.api;

import dev.mallard.config.ApiToken;
import dev.mallard.config.NodeConfig;
import dev.mallard.evm.message.MessageReceipts;
import dev.mallard.setup.BridgeGuide;
import dev.mallard.setup.MessageDetails;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The REST interface: read-only, bounded whatever clients do ([G-4]).
 *
 * <p>One thread accepts, reads and answers, so that no more is taken than can be answered; what it
 * has no time for waits in the system's bounded queues. Only the message index is read by others.
 */
public final class ApiServer implements AutoCloseable {
  private static final int READ_BYTES = 2_048;

  private final NodeConfig.Api config;
  private final ApiLimits limits;
  private final Page page;
  private final FaultLog faults = new FaultLog(System::nanoTime);
  private final EventLoopGroup eventLoop =
      new MultiThreadIoEventLoopGroup(
          1, Thread.ofPlatform().daemon().name("api").factory(), NioIoHandler.newFactory());
  private final IndexReads reads;
  private final ChainQuestions questions;
  private final MessageDetails.Source details;
  private final List<Operation> operations;

  /**
   * Binds nothing yet.
   *
   * @param metrics the text of one scrape; must return at once
   * @param guide closed with this
   */
  public ApiServer(
      NodeConfig.Api config, NodeView view, Supplier<String> metrics, BridgeGuide guide) {
    this(
        config,
        ApiLimits.defaults(),
        view,
        metrics,
        guide,
        new MessageReceipts(guide.chains()),
        Page.read(Page.FOLDER));
  }

  /** As above with other limits, another source of details and another page. */
  ApiServer(
      NodeConfig.Api config,
      ApiLimits limits,
      NodeView nodeView,
      Supplier<String> metrics,
      BridgeGuide guide,
      MessageDetails.Source details,
      Page page) {
    NodeView view = config.isPublic() ? new DiscreetView(nodeView) : nodeView;
    this.config = config;
    this.limits = limits;
    this.page = page;
    this.details = details;
    this.reads = new IndexReads(eventLoop, limits, faults);
    this.questions = new ChainQuestions(guide, eventLoop, limits, faults, System::nanoTime);
    EventLimits events = limits.events();
    MessageWatch watch = new MessageWatch(view, reads, eventLoop, events);
    view.messages().tellChangesTo(watch::onChanges);
    this.operations =
        List.of(
            new StatusHandler(view, System::currentTimeMillis),
            new StreamsHandler(view),
            new StreamHandler(view),
            new MessagesHandler(view, reads),
            new MessageSearchHandler(view, reads), // before the path with an id
            new MessageDetailsHandler(view, reads, questions, details),
            new MessageHandler(view, reads, watch, events),
            new MessageEventsHandler(watch, events),
            new EventsHandler(watch, events),
            new DeploymentHandler(questions, System::nanoTime),
            new GovernanceHandler(view),
            new QuoteHandler(view, questions, new CrossingTimes(view, System::nanoTime)),
            new TransfersHandler(view, reads),
            new BundlesHandler(view, reads),
            new PeersHandler(view),
            new LiveHandler(),
            new ReadyHandler(view),
            new MetricsHandler(metrics),
            new OpenApiHandler());
  }

  /**
   * Listens.
   *
   * @return the port
   * @throws IOException with the remedy
   */
  public int start() throws IOException {
    Origins origins = new Origins(config.allowedOrigins());
    Routes routes = new Routes(gate(origins), operations, page, faults);
    Call.Shared shared =
        new Call.Shared(
            limits,
            new SharedRoom(limits.roomBytes()),
            new SharedRoom(limits.events().streamsMax()),
            origins,
            routes::answer);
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
      throw cannotListen(listening.cause());
    }
    return ((InetSocketAddress) listening.channel().localAddress()).getPort();
  }

  private IOException cannotListen(Throwable cause) {
    return new IOException(
        String.format(
            Locale.ROOT,
            "REST cannot listen on api.host %s, api.port %d (%s): choose a free port or an address of this machine",
            config.host(),
            config.port(),
            cause.getMessage()),
        cause);
  }

  private Gate gate(Origins origins) throws IOException {
    if (config.tokenFile().isEmpty() && !config.isLoopback()) {
      throw new IOException(
          "api.host "
              + config.host()
              + " is no loopback address: set api.token-file, or api.host to 127.0.0.1");
    }
    Optional<ApiToken> token = Optional.empty();
    if (config.tokenFile().isPresent()) {
      token = Optional.of(ApiToken.read(config.tokenFile().get()));
    }
    return new Gate(config, token, origins, rateLimit(), rateLimit(), page);
  }

  private RateLimit rateLimit() {
    return new RateLimit(
        limits.requestsPerSecond(), limits.requestsBurst(), limits.clientsMax(), System::nanoTime);
  }

  /** Stops listening, closes connections, and ends the threads. */
  @Override
  public void close() {
    reads.close();
    questions.close();
    details.close();
    eventLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
