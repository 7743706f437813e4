package dev.mallard.chain.http;

import dev.mallard.chain.http.NoResponseException.Reason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.crypto.digests.SHA1Digest;

/**
 * A WebSocket (RFC 6455) for text messages, with blocking calls for one thread. Its handshake is an
 * ordinary request of an {@link HttpEndpoint}, and Netty's codecs handle the frames. Vert.x's
 * WebSocket client is not used, because it reads a refusal's body without a size limit, and cannot
 * connect to a chosen address.
 */
public final class WebSocketConnection implements AutoCloseable {
  private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  private static final String KEY_HEADER = "sec-websocket-key";
  private static final int KEY_BYTES = 16;

  private final UpgradedSocket socket;
  private final Duration timeout;
  private final int messageBytesMax;
  private final EmbeddedChannel codec;

  /** Whether a frame was invalid. The messages before it are still delivered. */
  private boolean isBroken;

  private WebSocketConnection(UpgradedSocket socket, Duration timeout, int messageBytesMax) {
    this.socket = socket;
    this.timeout = timeout;
    this.messageBytesMax = messageBytesMax;
    WebSocketDecoderConfig frames =
        WebSocketDecoderConfig.newBuilder()
            .expectMaskedFrames(false)
            .maxFramePayloadLength(messageBytesMax)
            .closeOnProtocolViolation(false)
            .build();
    this.codec =
        new EmbeddedChannel(
            new WebSocket13FrameEncoder(/* maskPayload= */ true),
            new WebSocket13FrameDecoder(frames),
            new WebSocketFrameAggregator(messageBytesMax));
    codec.config().setAllocator(new UnpooledByteBufAllocator(/* preferDirect= */ false));
  }

  static Map<String, String> handshakeHeaders() {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return Map.of(
        "connection",
        "Upgrade",
        "upgrade",
        "websocket",
        "sec-websocket-version",
        "13",
        KEY_HEADER,
        Base64.getEncoder().encodeToString(key));
  }

  /** Checks the server's part of the handshake, and takes over the response's connection. */
  static WebSocketConnection accept(Request request, Response response) throws IOException {
    UpgradedSocket socket = response.upgraded().orElseThrow();
    byte[] text =
        (request.headers().get(KEY_HEADER) + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII);
    SHA1Digest sha1 = new SHA1Digest();
    byte[] digest = new byte[sha1.getDigestSize()];
    sha1.update(text, 0, text.length);
    sha1.doFinal(digest, 0);
    Optional<String> expected = Optional.of(Base64.getEncoder().encodeToString(digest));
    if (!response.header().apply("sec-websocket-accept").equals(expected)) {
      socket.close();
      throw new NoResponseException(Reason.DROPPED, "its WebSocket handshake is invalid");
    }
    return new WebSocketConnection(socket, request.timeout(), request.responseBytesMax());
  }

  /** Sends a message within the endpoint's timeout. */
  public void send(String text) throws IOException {
    write(new TextWebSocketFrame(text));
  }

  /**
   * Waits for the next text message, for as long as the server is alive. After a silence, it sends
   * a ping, to which the server must respond within the endpoint's timeout.
   *
   * @throws IOException if the connection ends, or a message exceeds the endpoint's size limit
   */
  public String receive(Duration silenceMax) throws IOException {
    while (true) {
      Optional<WebSocketFrame> next = read(Deadline.after(silenceMax));
      if (next.isEmpty()) {
        write(new PingWebSocketFrame());
        Deadline pong = Deadline.after(timeout);
        next = Optional.of(read(pong).orElseThrow(pong::expired));
      }
      WebSocketFrame frame = next.get();
      try {
        switch (frame) {
          case TextWebSocketFrame message -> {
            return message.text();
          }
          case PingWebSocketFrame ping -> write(new PongWebSocketFrame(ping.content().retain()));
          case CloseWebSocketFrame _ -> throw UpgradedSocket.closed();
          default -> {}
        }
      } finally {
        frame.release();
      }
    }
  }

  private Optional<WebSocketFrame> read(Deadline deadline) throws IOException {
    while (codec.inboundMessages().isEmpty()) {
      if (isBroken) {
        throw new NoResponseException(
            Reason.DROPPED,
            "a WebSocket message is malformed, or longer than " + messageBytesMax + " bytes");
      }
      Optional<byte[]> bytes = socket.read(deadline);
      if (bytes.isEmpty()) {
        return Optional.empty();
      }
      try {
        codec.writeInbound(Unpooled.wrappedBuffer(bytes.get()));
      } catch (DecoderException invalid) {
        isBroken = true;
      }
    }
    return Optional.of(codec.readInbound());
  }

  private void write(WebSocketFrame frame) throws IOException {
    Deadline deadline = Deadline.after(timeout);
    codec.writeOutbound(frame);
    for (ByteBuf part = codec.readOutbound(); part != null; part = codec.readOutbound()) {
      byte[] bytes = ByteBufUtil.getBytes(part);
      part.release();
      socket.write(bytes, deadline);
    }
  }

  @Override
  public void close() {
    socket.close();
    // Closing the codec reports a message that the server did not finish, which no longer matters.
    var _ = codec.pipeline().close();
    codec.releaseInbound();
  }
}
