package dev.mallard.api.http;

import org.apache.tuweni.bytes.Bytes;

/** The client who waits for an answer. The server's event loop only. */
public interface Outlet {
  /** Answers, once. */
  void send(Answer answer);

  /** After {@link Answer#EVENTS}: one more. Who does not take what came before is cut off. */
  void tell(Bytes event);

  /** After the last event. */
  void end();

  /** Whether he is still there and has not been answered in full. */
  boolean isOpen();
}
