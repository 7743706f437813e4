package dev.mallard.api.http;

import org.apache.tuweni.bytes.Bytes;

/** Writes to a client that waits for a response. The server's event loop only. */
public interface ResponseWriter {
  /** Responds, once. */
  void send(Response response);

  /** After {@link Response#EVENTS}: one more. A client that reads too slowly is disconnected. */
  void tell(Bytes event);

  /** After the last event. */
  void end();

  /** Whether the client is still connected and its response is incomplete. */
  boolean isOpen();
}
