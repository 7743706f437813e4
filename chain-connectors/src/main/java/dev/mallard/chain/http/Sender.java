package dev.mallard.chain.http;

import java.io.IOException;
import java.util.Optional;

/** Sends requests to one server. */
interface Sender {
  /** Returns the response, whatever its status. */
  Response send(Request request) throws IOException;

  /** Returns the proxy that requests go through now. */
  Optional<Proxy> proxy();
}
