package dev.mallard.picsou.internal.wire;

import static dev.mallard.picsou.internal.limit.Bounds.checkOrder;
import static dev.mallard.picsou.internal.limit.Bounds.checkPositive;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.StakeTable;

/**
 * The limits on a frame's contents; a frame that exceeds them is malformed. Both ends must agree on
 * them, so they are not configurable. Only {@code signersMax} varies in a running node: it depends
 * on the largest validator set that the node knows.
 *
 * @param frameBytesMax the maximum size of a frame, without its length prefix
 * @param helloFrameBytesMax the maximum size of a connection's first frame, which arrives before
 *     the peer is authenticated
 * @param bundleBytesMax the maximum size of a bundle's encoded entries
 * @param frameMessagesMax the maximum number of messages in a frame
 * @param phiBitsMax the maximum length of a phi-list ([ACK-1])
 * @param fetchBundlesMax the maximum number of bundles that one fetch requests ([GC-2])
 * @param signersMax the maximum number of signatures in a certificate or quack: the size of the
 *     largest validator set whose signatures must be accepted
 */
public record WireLimits(
    int frameBytesMax,
    int helloFrameBytesMax,
    int bundleBytesMax,
    int frameMessagesMax,
    int phiBitsMax,
    int fetchBundlesMax,
    int signersMax) {

  /**
   * The size of a certificate that every member of the largest possible validator set has signed.
   */
  static final int CERTIFICATE_BYTES_MAX =
      AttestationLayout.BYTES
          + CertificateLayout.BITMAP_PREFIX_BYTES
          + CertificateLayout.BITMAP_BYTES_MAX
          + StakeTable.VALIDATORS_MAX * Signature.BYTES;

  /** Returns the limits that apply in every supported wire version. */
  public static WireLimits defaults() {
    return new WireLimits(4 << 20, 1 << 10, 2 << 20, 4096, 16_384, 4096, StakeTable.VALIDATORS_MAX);
  }

  /** Returns a copy with the given maximum number of signers. */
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
