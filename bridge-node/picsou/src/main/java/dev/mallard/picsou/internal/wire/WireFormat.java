package dev.mallard.picsou.internal.wire;

/**
 * The constants of the wire format. All integers are big-endian and of fixed width.
 *
 * <p>A frame is a {@code u32 length} followed by messages; a message is {@code u8 type, u32 length}
 * followed by its content. A Hello always begins with {@link #MAGIC} and {@code u8 version}.
 * Versions after {@link #VERSION_MIN} keep its Hello unchanged, and only add message types
 * ([WIRE-1]).
 */
public final class WireFormat {
  /**
   * The lowest supported wire version. Every Hello carries this number, and a connection uses this
   * version until the peer announces support for a higher one.
   */
  public static final int VERSION_MIN = 9;

  /** The first version with checkpoint requests ([CATCH-2]). */
  static final int VERSION_CHECKPOINTS = 10;

  /**
   * The first wire version with collectors, which make the number of attestation and ack messages
   * grow linearly with the number of validators instead of quadratically.
   */
  public static final int VERSION_LINEAR = 11;

  /**
   * The first wire version in which nodes of the same chain can exchange messages on behalf of
   * their {@code ChainConnector}s.
   */
  static final int VERSION_CONNECTORS = 12;

  /** The first version whose status responses say whether they are complete. */
  public static final int VERSION_STATUS = 13;

  /** The highest version that this program supports. */
  public static final int VERSION_MAX = VERSION_STATUS;

  /** The size of the {@code u32 length} before each frame. */
  public static final int FRAME_PREFIX_BYTES = Integer.BYTES;

  /** The size of the {@code u8 type, u32 length} before each message. */
  static final int MESSAGE_PREFIX_BYTES = 1 + Integer.BYTES;

  /**
   * The first bytes of a Hello, "MLRD" in ASCII. They distinguish a bridge node from other TLS
   * peers.
   */
  static final int MAGIC = 0x4d4c5244;

  static final int HELLO = 1;
  static final int ATTESTATION = 2;
  static final int CERTIFICATE = 3;
  static final int BUNDLE = 4;
  static final int ANNOUNCE = 5;
  static final int ACK = 6;
  static final int FETCH = 7;
  static final int PING = 8;
  static final int CONTACTS = 9;
  static final int RENEW = 10;
  static final int ASK = 11;
  static final int FACT = 12;
  static final int CONFLICT = 13;
  static final int QUACK = 15;
  static final int CONNECTOR = 16;
  static final int STATUS_REQUEST = 17;
  static final int STATUS_RESPONSE = 18;

  private WireFormat() {}
}
