package dev.mallard.wire;

import static dev.mallard.limit.Bounds.checkOrder;
import static dev.mallard.limit.Bounds.checkPositive;

import dev.mallard.c3b.stream.Signature;
import dev.mallard.stake.StakeTable;

/**
 * What a frame may hold at most; what exceeds it is malformed. Both ends must agree on these, so
 * they are no matter of configuration; tests lower them.
 *
 * @param frameBytesMax content of one frame, without its length prefix
 * @param helloFrameBytesMax content of the first frame of a connection, before the peer has said
 *     who it is
 * @param bundleBytesMax a bundle's encoded entries
 * @param frameMessagesMax messages in one frame
 * @param phiBitsMax bits of a phi-list ([ACK-1])
 * @param fetchBundlesMax bundles that one fetch may ask for ([GC-2])
 * @param signersMax signatures of a certificate: the validators of the larger stake table
 */
public record WireLimits(
    int frameBytesMax,
    int helloFrameBytesMax,
    int bundleBytesMax,
    int frameMessagesMax,
    int phiBitsMax,
    int fetchBundlesMax,
    int signersMax) {

  /** Bytes of a certificate by every validator there can be. */
  static final int CERTIFICATE_BYTES_MAX =
      AttestationLayout.BYTES
          + CertificateLayout.BITMAP_PREFIX_BYTES
          + CertificateLayout.BITMAP_BYTES_MAX
          + StakeTable.VALIDATORS_MAX * Signature.BYTES;

  /** The limits of every supported version of the format. */
  public static WireLimits defaults() {
    return new WireLimits(4 << 20, 1 << 10, 2 << 20, 4096, 16_384, 4096, StakeTable.VALIDATORS_MAX);
  }

  /** The same for smaller stake tables. */
  public WireLimits withSigners(int signers) {
    return new WireLimits(
        frameBytesMax,
        helloFrameBytesMax,
        bundleBytesMax,
        frameMessagesMax,
        phiBitsMax,
        fetchBundlesMax,
        signers);
  }

  public WireLimits {
    checkPositive("bundleBytesMax", bundleBytesMax);
    checkPositive("frameMessagesMax", frameMessagesMax);
    checkPositive("phiBitsMax", phiBitsMax);
    checkPositive("fetchBundlesMax", fetchBundlesMax);
    checkPositive("signersMax", signersMax);
    checkOrder("a Hello", MessageSize.HELLO_BYTES_MAX, "helloFrameBytesMax", helloFrameBytesMax);
    checkOrder("helloFrameBytesMax", helloFrameBytesMax, "frameBytesMax", frameBytesMax);
    if (phiBitsMax > 0xffff) {
      throw new IllegalArgumentException("phiBitsMax " + phiBitsMax + " does not fit its 16 bits");
    }
    long largest =
        Math.max(
            (long) bundleBytesMax + CERTIFICATE_BYTES_MAX + MessageSize.BUNDLE_FIXED_BYTES,
            MessageSize.ACK_FIXED_BYTES + PhiLayout.bytes(phiBitsMax));
    checkOrder("the largest message", largest, "frameBytesMax", frameBytesMax);
  }
}
