package dev.mallard.picsou.internal.wire;

/**
 * The constants of the wire format. All integers are big-endian and of fixed width.
 *
 * <p>A frame is a {@code u32 length} followed by messages; a message is {@code u8 type, u32 length}
 * followed by its content. A Hello always begins with {@link #MAGIC} and {@code u8 version}. Later
 * wire versions keep the Hello unchanged, and only add message types ([WIRE-1]). Type 12 is
 * retired, and must not be used again.
 */
public final class WireFormat {
  /**
   * The number that every Hello carries: the wire version that introduced its layout. Released
   * nodes refuse a Hello with any other number.
   */
  public static final int HELLO_VERSION = 9;

  /** The only wire version that this program speaks. */
  public static final int VERSION = 13;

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
  static final int CONFLICT = 13;
  static final int QUACK = 15;
  static final int CONNECTOR = 16;
  static final int STATUS_REQUEST = 17;
  static final int STATUS_RESPONSE = 18;

  private WireFormat() {}
}
