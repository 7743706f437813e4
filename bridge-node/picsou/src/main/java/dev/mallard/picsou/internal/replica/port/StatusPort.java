package dev.mallard.picsou.internal.replica.port;

import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;

/** Handles peers' messages about the status of single entries. No method may block. */
public interface StatusPort {
  /** The port of a replica that keeps no such status, and ignores these messages. */
  StatusPort NONE = new StatusPort() {};

  /** Handles the request of a peer below wire version 13. */
  default void onRequest(ReplicaId from, PeerMessage.AskMessage request) {}

  /** Handles a request. */
  default void onRequest(ReplicaId from, PeerMessage.StatusRequest request) {}

  /** Handles the response of a peer below wire version 13. */
  default void onResponse(ReplicaId from, PeerMessage.FactMessage response) {}

  /** Handles a response. */
  default void onResponse(ReplicaId from, PeerMessage.StatusResponse response) {}
}
