package dev.mallard.chain.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A complete response.
 *
 * @param header returns a header's first value
 * @param upgraded the connection, if the server has switched protocols
 */
record Response(
    int status,
    Function<String, Optional<String>> header,
    Bytes body,
    Optional<UpgradedSocket> upgraded) {
  static final int OK = 200;

  /** The size limit of an error page, unless the request's own limit is higher. */
  private static final int ERROR_BYTES_MAX = 64 << 10;

  /** Returns the size limit of a response with the given status. */
  static int bytesMax(int status, Request request) {
    int limit = request.responseBytesMax();
    return status == OK ? limit : Math.max(limit, ERROR_BYTES_MAX);
  }

  /**
   * Returns the response with its body decompressed. An error page that is too long or damaged is
   * dropped, so that the caller still learns the status.
   */
  Response decompressed(Request request) throws IOException {
    if (body.isEmpty()
        || header.apply("content-encoding").filter("gzip"::equalsIgnoreCase).isEmpty()) {
      return this;
    }
    int bytesMax = bytesMax(status, request);
    IOException failure;
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body.toArrayUnsafe()))) {
      byte[] plain = in.readNBytes(bytesMax);
      if (in.read() < 0) {
        return new Response(status, header, Bytes.wrap(plain), upgraded);
      }
      failure = new HttpEndpoint.TooLongException(bytesMax);
    } catch (IOException damaged) {
      failure =
          new NoResponseException(
              NoResponseException.Reason.DROPPED, "unreachable: malformed gzip data", damaged);
    }
    if (status == OK) {
      throw failure;
    }
    return new Response(status, header, Bytes.EMPTY, upgraded);
  }
}
