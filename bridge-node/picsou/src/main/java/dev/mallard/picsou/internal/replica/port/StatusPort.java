package dev.mallard.picsou.internal.replica.port;

import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;

/** Handles peers' messages about the status of single entries. No method may block. */
public interface StatusPort {
  /** The port of a replica that keeps no such status, and ignores these messages. */
  StatusPort NONE = new StatusPort() {};

  /** Handles a request. */
  default void onRequest(ReplicaId from, PeerMessage.StatusRequest request) {}

  /** Handles a response. */
  default void onResponse(ReplicaId from, PeerMessage.StatusResponse response) {}
}
