package dev.mallard.net;

import dev.mallard.c3b.stream.Certificate;
import dev.mallard.wire.PeerMessage;
import java.util.List;

/** What a frame costs its receiver, in signature checks: the unit of a peer's rate limit. */
final class InboundWork {
  /** To read and decrypt so many bytes costs about as much as a signature. */
  private static final int BYTES_LIKE_A_MESSAGE = 16 << 10;

  /** A connector's bytes are neither hashed with keccak nor signed: 262 MB/s by default. */
  private static final int CONNECTOR_BYTES_LIKE_A_MESSAGE = 128 << 10;

  /** To decode known contacts; a new one has a signature to check, which its taker counts. */
  private static final int CONTACTS_LIKE_A_MESSAGE = 16;

  private InboundWork() {}

  /** Most messages have one signature to check; certificates and large ones cost more. */
  static int of(List<PeerMessage> messages, int sizeBytes) {
    int work = messages.size();
    int connectorBytes = 0;
    for (PeerMessage message : messages) {
      if (message instanceof PeerMessage.CertificateMessage(Certificate certificate)) {
        work += certificate.signatures().size();
      } else if (message instanceof PeerMessage.ConflictMessage conflict) {
        work += conflict.statements().size();
      } else if (message instanceof PeerMessage.QuackMessage quack) {
        work += quack.proof().acks().size();
      } else if (message instanceof PeerMessage.ContactsMessage(var told)) {
        work += told.size() / CONTACTS_LIKE_A_MESSAGE;
      } else if (message instanceof PeerMessage.ConnectorMessage(var content)) {
        connectorBytes += content.size();
      }
    }
    return work
        + (sizeBytes - connectorBytes) / BYTES_LIKE_A_MESSAGE
        + connectorBytes / CONNECTOR_BYTES_LIKE_A_MESSAGE;
  }
}
