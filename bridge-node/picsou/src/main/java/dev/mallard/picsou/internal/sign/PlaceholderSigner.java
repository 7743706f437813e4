package dev.mallard.picsou.internal.sign;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.MutableBytes;

/**
 * A signer that writes its address in place of a signature. It serves streams between clusters
 * whose members may crash but are never Byzantine ({@link Protection}). In such clusters, a peer is
 * identified by its network connection, and statements that one peer relays for another are
 * trusted.
 *
 * @param address the address that identifies this replica in validator sets
 */
public record PlaceholderSigner(BridgeAddress address) implements BridgeSigner {
  /**
   * A recovery function that reads the address that a {@link PlaceholderSigner} wrote in place of a
   * signature. It verifies nothing.
   */
  public static final SignerRecovery UNVERIFIED_RECOVERY = PlaceholderSigner::claimedAddress;

  private static final Bytes PADDING =
      Bytes.wrap(new byte[Signature.BYTES - BridgeAddress.ADDRESS_BYTES]);

  @Override
  public Signature sign(byte[] text) {
    MutableBytes claim = MutableBytes.create(Signature.BYTES);
    claim.set(0, Bytes.wrap(address.toBytes()));
    return new Signature(claim);
  }

  private static Optional<BridgeAddress> claimedAddress(Hash32 digest, Signature signature) {
    Bytes claim = signature.compact();
    return claim.slice(BridgeAddress.ADDRESS_BYTES).equals(PADDING)
        ? Optional.of(BridgeAddress.of(claim.slice(0, BridgeAddress.ADDRESS_BYTES).toArray()))
        : Optional.empty();
  }
}
