package dev.mallard.net.flow;

import dev.mallard.c3b.stream.Certificate;
import dev.mallard.wire.PeerMessage;
import java.util.List;

/**
 * Estimates the cost of processing a frame. The unit is one signature check, which is also the unit
 * of a peer's rate limit.
 */
public final class InboundWork {
  /** The number of bytes that cost about as much to read and decrypt as one signature check. */
  private static final int BYTES_PER_UNIT = 16 << 10;

  /**
   * The number of connector message bytes per unit of work. They are cheaper because they are
   * neither hashed with keccak nor signed. The default rate limit allows 262 MB/s.
   */
  private static final int CONNECTOR_BYTES_PER_UNIT = 128 << 10;

  /**
   * The number of contacts that are decoded for one unit of work. The caller charges separately for
   * the signature check of each new contact.
   */
  private static final int CONTACTS_PER_UNIT = 16;

  private InboundWork() {}

  /**
   * Returns the cost of a frame: one unit per message, since most carry one signature, plus units
   * for further signatures, for contacts and for the frame's size.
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
