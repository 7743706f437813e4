package dev.mallard.node.api.http;

import org.apache.tuweni.bytes.Bytes;

/** Writes a response to a waiting client. It must be used only on the server's event loop. */
public interface ResponseWriter {
  /** Sends the response. Only the first call has an effect. */
  void send(Response response);

  /**
   * Sends one server-sent event on a response that was started with {@link Response#EVENTS}. A
   * client that reads too slowly is disconnected.
   */
  void sendEvent(Bytes event);

  /** Ends the event stream. */
  void end();

  /** Returns whether the client is still connected and its response is incomplete. */
  boolean isOpen();
}
