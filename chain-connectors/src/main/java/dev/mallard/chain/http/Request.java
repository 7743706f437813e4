package dev.mallard.chain.http;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;

/**
 * A request and its limits.
 *
 * @param url the URL without credentials
 * @param headers the headers, by name in lower case
 * @param body the body of a POST request; empty for GET
 * @param redactor masks the request's secrets in a server's text
 */
record Request(
    Kind kind,
    URI url,
    Map<String, String> headers,
    Optional<Bytes> body,
    Duration timeout,
    int responseBytesMax,
    UnaryOperator<String> redactor) {

  /** What the transport may do with a request. */
  enum Kind {
    /** The request may be sent again although the server may have processed it. */
    REPEATABLE,

    /** A repeatable request to switch to the WebSocket protocol. */
    UPGRADE
  }

  /** Returns the path and the query. */
  String target() {
    String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
    return url.getRawQuery() == null ? path : path + "?" + url.getRawQuery();
  }
}
