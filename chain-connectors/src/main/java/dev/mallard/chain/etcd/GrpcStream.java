package dev.mallard.chain.etcd;

import dev.mallard.chain.http.internal.ClientLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.grpc.common.GrpcError;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The raw response bytes of a streaming gRPC call. Each message has gRPC's prefix: one byte of
 * flags and a four-byte length. Vert.x gRPC is not used because it buffers whole messages, and a
 * watch response can be larger than the heap. Flow control makes etcd send only as fast as this
 * stream is read. A read never returns -1; it throws the reason why the call ended.
 *
 * <p>Only one thread may read, and an interrupt wakes it. Any thread may close the stream.
 */
final class GrpcStream extends InputStream {
  private static final String GRPC = "application/grpc";

  /** The maximum number of buffered HTTP/2 frames, each of up to 16 KiB. */
  private static final int FRAMES_MAX = 64;

  /** The sentinel that is queued after the last frame. */
  private final Buffer endOfStream = Buffer.buffer(0);

  private final BlockingQueue<Buffer> frames = new ArrayBlockingQueue<>(FRAMES_MAX + 1);
  private final AtomicReference<@Nullable Throwable> endReason = new AtomicReference<>();
  private final CompletableFuture<HttpClientResponse> response = new CompletableFuture<>();
  private final Promise<Void> cancelled = Promise.promise();
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private final Runnable onClosed;

  private Buffer frame = Buffer.buffer(0);
  private int position;
  private int framesTaken;

  GrpcStream(Runnable onClosed) {
    this.onClosed = onClosed;
  }

  /**
   * Sends the call's single request. The returned future completes when the response headers
   * arrive.
   */
  CompletableFuture<?> start(
      HttpClientConnection http, String method, byte[] request, String token) {
    Buffer body =
        Buffer.buffer().appendByte((byte) 0).appendInt(request.length).appendBytes(request);
    ClientLoop.run(() ->
        http.request()
            .compose(call -> send(call, method, body, token))
            .onFailure(response::completeExceptionally));
    return response;
  }

  private Future<?> send(HttpClientRequest call, String method, Buffer body, String token) {
    cancelled.future().onSuccess(_ -> call.reset(GrpcError.CANCELLED.http2ResetCode));
    call.setMethod(HttpMethod.POST)
        .setURI("/" + GrpcConnection.PACKAGE + method)
        .putHeader(HttpHeaders.CONTENT_TYPE, GRPC)
        .putHeader("te", "trailers")
        .exceptionHandler(this::endWith);
    GrpcConnection.addHeaders(call.headers(), token);
    return call.send(body).onSuccess(this::receive);
  }

  private void receive(HttpClientResponse httpResponse) {
    if (!String.valueOf(httpResponse.getHeader(HttpHeaders.CONTENT_TYPE)).startsWith(GRPC)) {
      response.completeExceptionally(new IOException("the server does not support gRPC"));
      return;
    }
    httpResponse
        .pause()
        .handler(frames::add)
        .exceptionHandler(this::endWith)
        .endHandler(_ ->
            endWith(
                GrpcConnection.statusException(httpResponse.headers(), httpResponse.trailers())))
        .fetch(FRAMES_MAX);
    response.complete(httpResponse);
  }

  private void endWith(Throwable reason) {
    if (endReason.compareAndSet(null, reason)) {
      frames.add(endOfStream);
    }
  }

  @Override
  public int read() throws IOException {
    awaitBytes();
    return frame.getUnsignedByte(position++);
  }

  @Override
  public int read(byte[] to, int offset, int lengthMax) throws IOException {
    if (lengthMax == 0) {
      return 0;
    }
    awaitBytes();
    int length = Math.min(lengthMax, frame.length() - position);
    frame.getBytes(position, position + length, to, offset);
    position += length;
    return length;
  }

  // endOfStream is compared by identity, because a real frame may also be empty.
  @SuppressWarnings("ReferenceEquality")
  private void awaitBytes() throws IOException {
    while (position == frame.length()) {
      Throwable reason = endReason.get();
      if (reason != null && frame == endOfStream) {
        throw GrpcResults.toIoException(reason);
      }
      try {
        frame = frames.take();
      } catch (InterruptedException e) {
        throw ClientLoop.interrupted();
      }
      position = 0;
      if (frame != endOfStream && ++framesTaken == FRAMES_MAX / 2) {
        framesTaken = 0;
        ClientLoop.run(() -> response.resultNow().fetch(FRAMES_MAX / 2));
      }
    }
  }

  @Override
  public void close() {
    if (!isClosed.getAndSet(true)) {
      endWith(new EtcdException("the watch is closed"));
      ClientLoop.run(cancelled::complete);
      onClosed.run();
    }
  }
}
