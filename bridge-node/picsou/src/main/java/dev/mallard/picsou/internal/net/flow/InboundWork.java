package dev.mallard.picsou.internal.net.flow;

import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.wire.PeerMessage;
import java.util.List;

/**
 * Estimates the cost of processing a frame. The unit is one signature check, which is also the unit
 * of a peer's rate limit.
 */
public final class InboundWork {
  /** The number of bytes that cost about as much to read and decrypt as one signature check. */
  private static final int BYTES_PER_UNIT = 16 << 10;

  /**
   * The number of bytes of a {@link PeerMessage.ConnectorMessage} that count as one signature check
   * against a peer's rate limit. These bytes are cheap to process, because they are neither hashed
   * with keccak nor signed. The default rate limit thus allows 262 MB/s of them.
   */
  private static final int CONNECTOR_BYTES_PER_UNIT = 128 << 10;

  /**
   * The number of contacts whose decoding counts as one signature check against a peer's rate
   * limit. Verifying the signature of a new contact is charged separately.
   */
  private static final int CONTACTS_PER_UNIT = 16;

  private InboundWork() {}

  /**
   * Returns the cost of processing a frame, measured in signature checks. Each message counts as
   * one, since most carry one signature. Further signatures, contacts and the frame's size add to
   * the cost.
   */
  public static int of(List<PeerMessage> messages, int sizeBytes) {
    int work = messages.size();
    int connectorBytes = 0;
    for (PeerMessage message : messages) {
      if (message instanceof PeerMessage.CertificateMessage(Certificate certificate)) {
        work += certificate.signatures().size();
      } else if (message instanceof PeerMessage.ConflictMessage conflict) {
        work += conflict.statements().size();
      } else if (message instanceof PeerMessage.QuackMessage quack) {
        work += quack.proof().acks().size();
      } else if (message instanceof PeerMessage.ContactsMessage(var contacts)) {
        work += contacts.size() / CONTACTS_PER_UNIT;
      } else if (message instanceof PeerMessage.ConnectorMessage(var content)) {
        connectorBytes += content.size();
      }
    }
    return work
        + (sizeBytes - connectorBytes) / BYTES_PER_UNIT
        + connectorBytes / CONNECTOR_BYTES_PER_UNIT;
  }
}
