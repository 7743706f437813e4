package dev.mallard.chain.evm.internal.abi;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.web3j.crypto.Hash;

/**
 * The storage slots in which the Inbox keeps a stream's position, the struct {@code Inbox.Source}.
 * They are needed only to build state overrides, for simulating a delivery that follows a pending
 * one.
 *
 * @param at the index of the first of the two slots; the second holds the accumulator
 * @param head the value of the first slot. Its lowest 160 bits are the address at which the
 *     source's validator set is stored. The next 48 bits are the entry count, and the next 40 the
 *     bundle number. The flag above them marks a pause or a recovery
 */
public record InboxSlots(BigInteger at, BigInteger head) {
  /** The storage slot of the Inbox's mapping {@code sources}. */
  private static final long SOURCES_SLOT = 3;

  private static final int COUNT_SHIFT = 160;
  private static final int COUNT_BITS = 48;
  private static final int SEQUENCE_SHIFT = COUNT_SHIFT + COUNT_BITS;
  private static final int SEQUENCE_BITS = 40;

  public static RpcCall call(BridgeAddress inbox, RsmId source) {
    return new RpcCall("eth_getStorageAt", List.of(inbox.toHex(), word(slot(source)), "latest"));
  }

  /** Parses the response to {@link #call}. */
  public static InboxSlots read(RsmId source, RpcResponse response) throws EndpointFaultException {
    Hash32 head = response.object("a slot of the Inbox").asHash();
    return new InboxSlots(slot(source), new BigInteger(1, head.toBytes()));
  }

  /** Returns the number of entries that the Inbox has accepted. */
  public long count() {
    return bitField(COUNT_SHIFT, COUNT_BITS).longValueExact();
  }

  /**
   * Returns the state overrides, by slot, that make a simulated call see an Inbox that has accepted
   * all entries before the given delivery.
   */
  public Map<String, String> overridesBefore(Delivery delivery) {
    BigInteger otherBits =
        head.subtract(bitField(COUNT_SHIFT, COUNT_BITS).shiftLeft(COUNT_SHIFT))
            .subtract(bitField(SEQUENCE_SHIFT, SEQUENCE_BITS).shiftLeft(SEQUENCE_SHIFT));
    BigInteger count = BigInteger.valueOf(delivery.firstIndex() - 1);
    BigInteger sequence = BigInteger.valueOf(delivery.previousSequence());
    return Map.of(
        word(at),
        word(otherBits.add(count.shiftLeft(COUNT_SHIFT)).add(sequence.shiftLeft(SEQUENCE_SHIFT))),
        word(at.add(BigInteger.ONE)),
        delivery.previousAcc().toHex());
  }

  private BigInteger bitField(int shift, int bits) {
    return head.shiftRight(shift).mod(BigInteger.TWO.pow(bits));
  }

  private static BigInteger slot(RsmId source) {
    String key = BridgeAbi.word(source.value()) + BridgeAbi.word(SOURCES_SLOT).substring(2);
    return new BigInteger(Hash.sha3(key).substring(2), 16);
  }

  private static String word(BigInteger value) {
    return String.format(java.util.Locale.ROOT, "0x%064x", value);
  }
}
