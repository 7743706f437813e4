package dev.mallard.chain.ledger;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A message with which the nodes of one ledger replicate a payload that is stored outside its
 * blocks ([OUT-4]). It is encoded as one byte for the kind, one byte for the length of the id, the
 * id, and the payload.
 */
record PayloadMessage(Kind kind, PayloadId id, Bytes payload) {
  /** The message type, encoded as one ASCII letter. */
  enum Kind {
    /** Asks the receiver to store the payload. This is also the response to {@link #FETCH}. */
    STORE('s'),
    /** Confirms that the sender has the payload on disk. */
    STORED('d'),
    /** Asks the receiver to send the payload. */
    FETCH('f'),
    /** Reports that the sender does not have the payload. */
    MISSING('m');

    private final byte code;

    Kind(char letter) {
      this.code = (byte) letter;
    }
  }

  PayloadMessage(Kind kind, PayloadId id) {
    this(kind, id, Bytes.EMPTY);
  }

  Bytes toBytes() {
    byte[] name = id.name().getBytes(StandardCharsets.US_ASCII);
    return Bytes.wrap(
        ByteBuffer.allocate(2 + name.length + payload.size())
            .put(kind.code)
            .put((byte) name.length)
            .put(name)
            .put(payload.toArrayUnsafe())
            .array());
  }

  /** Decodes a message, or returns empty if it is malformed or from a later version. */
  static Optional<PayloadMessage> read(Bytes message) {
    int payloadAt = message.size() < 2 ? Integer.MAX_VALUE : 2 + Byte.toUnsignedInt(message.get(1));
    if (payloadAt > message.size()) {
      return Optional.empty();
    }
    String name = new String(message.slice(2, payloadAt - 2).toArray(), StandardCharsets.US_ASCII);
    Bytes payload = Bytes.wrap(message.slice(payloadAt).toArray());
    return Arrays.stream(Kind.values())
        .filter(kind -> kind.code == message.get(0))
        .findFirst()
        .flatMap(kind -> PayloadId.parse(name).map(id -> new PayloadMessage(kind, id, payload)));
  }
}
