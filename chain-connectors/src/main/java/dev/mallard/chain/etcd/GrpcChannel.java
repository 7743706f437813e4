package dev.mallard.chain.etcd;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.proto.ProtoMessage;
import dev.mallard.chain.proto.ProtoWriter;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.X509TrustManager;
import okhttp3.Call;
import okhttp3.ConnectionSpec;
import okhttp3.Headers;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.Buffer;
import okio.BufferedSource;
import org.apache.tuweni.bytes.Bytes;

/**
 * gRPC with one etcd member, as far as it is needed here: one request, then answers. Thread-safe.
 */
final class GrpcChannel implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  /** etcd hangs up on whoever pings more often than every five seconds. */
  private static final Duration PING = Duration.ofSeconds(10);

  /** Of an answer ([G-4]). */
  private static final int ANSWER_BYTES_MAX = 6 << 20;

  private static final int PART_BYTES = 64 << 10;
  private static final int HEAD_BYTES = 5;
  private static final MediaType GRPC = MediaType.get("application/grpc");

  private final String origin;
  private final OkHttpClient http;

  GrpcChannel(URI member, EtcdAccess access) throws IOException {
    this.origin = HttpEndpoint.name(member.resolve("/"));
    OkHttpClient.Builder client =
        new OkHttpClient.Builder()
            .proxy(Proxy.NO_PROXY)
            .followRedirects(false)
            .retryOnConnectionFailure(false)
            .connectTimeout(CONNECT_TIMEOUT)
            .readTimeout(Duration.ZERO)
            .pingInterval(PING)
            .addNetworkInterceptor(chain -> {
              Objects.requireNonNull(chain.connection()).socket().setTcpNoDelay(true);
              return chain.proceed(chain.request());
            });
    if ("https".equals(member.getScheme())) {
      EtcdAccess.Tls tls = access.tls();
      client.sslSocketFactory(
          tls.context().getSocketFactory(), (X509TrustManager) tls.trust().getTrustManagers()[0]);
    } else {
      client
          .protocols(List.of(Protocol.H2_PRIOR_KNOWLEDGE))
          .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT));
    }
    this.http = client.build();
  }

  /** Without credentials. */
  String name() {
    return origin;
  }

  /**
   * Calls a method. A member without a leader refuses at once, and ends its watches.
   *
   * @param token of a login; empty without one
   * @param timeout for all answers; zero for none
   */
  Answers call(String method, ProtoWriter request, String token, Duration timeout)
      throws IOException {
    byte[] message = request.toBytes().toArrayUnsafe();
    byte[] framed =
        ByteBuffer.allocate(HEAD_BYTES + message.length)
            .put((byte) 0)
            .putInt(message.length)
            .put(message)
            .array();
    Request.Builder post =
        new Request.Builder()
            .url(origin + "/etcdserverpb." + method)
            .header("te", "trailers")
            .header("hasleader", "true")
            .post(RequestBody.create(framed, GRPC));
    Call call = http.newCall((token.isEmpty() ? post : post.header("token", token)).build());
    call.timeout().timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    try {
      return new Answers(call, call.execute());
    } catch (ConnectException e) {
      throw new IOException("nothing listens there", e);
    } catch (IOException e) {
      throw new IOException("no answer as from etcd's client port: " + e.getMessage(), e);
    }
  }

  /** Ends all calls. */
  @Override
  public void close() {
    http.dispatcher().cancelAll();
    http.connectionPool().evictAll();
  }

  /** The answers to a call; for one thread, which an interrupt wakes. */
  static final class Answers implements AutoCloseable {
    private final Call call;
    private final Response response;
    private final BufferedSource body;

    /** Of the answer that is being read. */
    private long bytesLeft;

    private Answers(Call call, Response response) {
      this.call = call;
      this.response = response;
      this.body = Objects.requireNonNull(response.body()).source();
    }

    /** Waits for the next one, and returns its length; throws why there is none. */
    private long begin() throws IOException {
      if (!String.valueOf(response.header("content-type")).startsWith(GRPC.toString())) {
        throw new IOException("what answers there is not etcd's client port");
      }
      if (body.exhausted()) {
        Headers end =
            response.header("grpc-status") == null ? response.trailers() : response.headers();
        throw new EtcdException(
            Objects.requireNonNullElse(end.get("grpc-message"), "it has hung up"));
      }
      body.skip(1);
      return Integer.toUnsignedLong(body.readInt());
    }

    /**
     * The next fields of an answer, which may be far too long to hold. They must be varints or have
     * a length.
     */
    ProtoMessage nextPart() throws IOException {
      if (bytesLeft == 0) {
        bytesLeft = begin();
      }
      Buffer part = new Buffer();
      while (part.size() < Math.min(bytesLeft, PART_BYTES)) {
        boolean hasLength = (copyVarint(part) & 7) != 0;
        long value = copyVarint(part);
        if (hasLength) {
          body.readFully(part, bounded(value));
        }
      }
      bytesLeft -= part.size();
      return new ProtoMessage(Bytes.wrap(part.readByteArray()));
    }

    /** Whether more parts of the same answer follow. */
    boolean isWithin() {
      return bytesLeft > 0;
    }

    private long copyVarint(Buffer to) throws IOException {
      long number = 0;
      byte next = -1;
      for (int shift = 0; next < 0 && shift < Long.SIZE; shift += 7) {
        next = body.readByte();
        to.writeByte(next);
        number |= (next & 0x7FL) << shift;
      }
      return number;
    }

    private static long bounded(long length) throws EtcdException {
      if (length < 0 || length > ANSWER_BYTES_MAX) {
        throw new EtcdException(EtcdException.TOO_LONG);
      }
      return length;
    }

    /** The only one. Read to its end, the call needs no cancelling. */
    ProtoMessage only() throws IOException {
      ProtoMessage answer = new ProtoMessage(Bytes.wrap(body.readByteArray(bounded(begin()))));
      boolean _ = body.exhausted();
      return answer;
    }

    @Override
    public void close() {
      call.cancel();
      response.close();
    }
  }
}
