package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.stake.BridgeAddress;
import java.util.OptionalLong;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** The 20-byte forms that Algorand's applications and accounts have in entries ([AVM-1]). */
public final class ShortAddresses {
  private static final int PADDING_BYTES = BridgeAddress.ADDRESS_BYTES - Long.BYTES;

  private ShortAddresses() {}

  public static BridgeAddress ofApplication(long id) {
    return BridgeAddress.of(
        Bytes32.leftPad(Bytes.ofUnsignedLong(id)).toArray(),
        Bytes32.SIZE - BridgeAddress.ADDRESS_BYTES);
  }

  public static BridgeAddress ofAccount(Address account) {
    byte[] hash = KeccakAccumulator.keccak(account.bytes().toArray()).toBytes();
    return BridgeAddress.of(hash, Bytes32.SIZE - BridgeAddress.ADDRESS_BYTES);
  }

  /** Returns the id in an application's address, or empty for an address of another form. */
  public static OptionalLong applicationId(BridgeAddress address) {
    Bytes bytes = Bytes.wrap(address.toBytes());
    return bytes.slice(0, PADDING_BYTES).isZero() && !bytes.isZero()
        ? OptionalLong.of(bytes.getLong(PADDING_BYTES))
        : OptionalLong.empty();
  }
}
