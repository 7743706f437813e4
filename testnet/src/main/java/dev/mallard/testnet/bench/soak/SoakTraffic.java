package dev.mallard.testnet.bench.soak;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.Outbox;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.workload.ChainUser;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.Hash;

/**
 * Sends distinct messages from one development chain to another, and verifies their arrival. One
 * transaction sends many messages, so that the chains leave CPU time for the nodes. The recipient
 * keeps a count and a hash chain of its calls, which any lost, repeated, reordered or altered
 * message changes.
 */
final class SoakTraffic implements AutoCloseable {
  static final int PAYLOAD_BYTES = 100;

  private static final int MESSAGES_PER_TRANSACTION = 128;
  private static final long TRANSACTION_GAS = 8_000_000;
  private static final BigInteger MESSAGE_GAS = BigInteger.valueOf(10_000);

  /**
   * The block gas limit, 1,073,741,824. Blocks then stay under half full, so the base fee does not
   * rise.
   */
  private static final String BLOCK_GAS = "0x40000000";

  /**
   * The sender's runtime code. Its input is the Outbox's address, followed by calls of 356 bytes.
   * Each call pays the whole balance, and the Outbox returns the change.
   */
  private static final String SENDER =
      "0x6020" // at = 32
          + "5b803611600a5700" // loop: stop unless at < calldatasize()
          + "5b610164815f37" // calldatacopy(0, at, 356)
          + "61016401" // at += 356
          + "5f5f6101645f475f355af1" // call(gas(), calldataload(0), selfbalance(), 0, 356, 0, 0)
          + "6002575f5ffd"; // loop if it succeeded, else revert

  /** The recipient's runtime code, which applies {@link #next} to storage slot 0. */
  static final String RECIPIENT =
      "0x5f54805f52" // state = sload(0); mstore(0, state)
          + "606460a4602037" // calldatacopy(32, 164, 100)
          + "60010167ffffffffffffffff16" // count = uint64(state + 1)
          + "60845f2060401b" // hash = keccak256(0, 132) << 64
          + "175f5500"; // sstore(0, hash | count)

  /** The address of the sender on the first chain, and of the recipient on the second. */
  private static final String ADDRESS = "0x" + "50".repeat(20);

  private static final int COUNT_OFFSET = 32 - Long.BYTES;

  /** In a call of {@code send}, the payload follows the selector, six arguments and its length. */
  private static final int PAYLOAD_OFFSET = 4 + 7 * 32;

  private final ChainUser source;
  private final ChainUser destination;
  private final Outbox outbox;

  /**
   * A call of {@code send} with a payload of zeros, in hex. The ABI encoder is too slow to run for
   * each message.
   */
  private final String emptyCall;

  private final SplittableRandom payloads = new SplittableRandom(1);

  /**
   * The state that the recipient contract must have after all sent messages. It starts above 0,
   * because writing to an empty storage slot needs more gas than a message has.
   */
  private Bytes expected =
      Bytes.concatenate(Bytes.repeat((byte) 1, COUNT_OFFSET), Bytes.ofUnsignedLong(0));

  SoakTraffic(NetworkState network) throws IOException {
    this.source = new ChainUser(network.sides().get(0));
    this.destination = new ChainUser(network.sides().get(1));
    this.outbox = source.chain().load(Outbox::load, source.side().deployed().outbox());
    this.emptyCall =
        outbox
            .send(
                BigInteger.valueOf(destination.side().chainId()),
                ADDRESS,
                MESSAGE_GAS,
                BigInteger.valueOf(OutboxEntry.RECEIPT),
                BigInteger.ZERO,
                new byte[PAYLOAD_BYTES],
                BigInteger.ZERO)
            .encodeFunctionCall()
            .substring(2);
    EvmNode from = source.chain().node();
    EvmNode to = destination.chain().node();
    from.order("evm_setBlockGasLimit", BLOCK_GAS);
    from.order("anvil_setCode", ADDRESS, SENDER);
    from.order("anvil_setBalance", ADDRESS, "0x" + "f".repeat(22));
    to.order("evm_setBlockGasLimit", BLOCK_GAS);
    to.order("anvil_setCode", ADDRESS, RECIPIENT);
    to.order("anvil_setStorageAt", ADDRESS, "0x0", expected.toHexString());
  }

  /** Sends messages until the given total is reached, without waiting for a block. */
  void sendUpTo(long total) throws IOException {
    while (sent() < total) {
      StringBuilder calls =
          new StringBuilder("0x" + "00".repeat(12))
              .append(outbox.getContractAddress().substring(2));
      for (int i = 0; i < MESSAGES_PER_TRANSACTION && sent() < total; i++) {
        // Random bytes, because the store would compress a pattern.
        byte[] payload = new byte[PAYLOAD_BYTES];
        payloads.nextBytes(payload);
        expected = next(expected, payload);
        calls
            .append(emptyCall, 0, 2 * PAYLOAD_OFFSET)
            .append(HexFormat.of().formatHex(payload))
            .append(emptyCall, 2 * (PAYLOAD_OFFSET + PAYLOAD_BYTES), emptyCall.length());
      }
      source
          .chain()
          .send(source.wallet(), ADDRESS, BigInteger.ZERO, calls.toString(), TRANSACTION_GAS);
    }
  }

  static Bytes next(Bytes state, byte[] payload) {
    Bytes hash =
        Bytes.wrap(Hash.sha3(Bytes.concatenate(state, Bytes.wrap(payload)).toArrayUnsafe()));
    return Bytes.concatenate(
        hash.slice(Long.BYTES), Bytes.ofUnsignedLong(state.getLong(COUNT_OFFSET) + 1));
  }

  long sent() {
    return expected.getLong(COUNT_OFFSET);
  }

  long received() throws IOException {
    return state().getLong(COUNT_OFFSET);
  }

  /** Returns whether the recipient got exactly the messages that were sent, in order. */
  boolean isExact() throws IOException {
    return state().equals(expected);
  }

  boolean hasAllReceipts() throws IOException {
    return source.hasAllReceipts(destination.side().chainId());
  }

  private Bytes state() throws IOException {
    return Bytes.fromHexString(
        destination.chain().node().ask("eth_getStorageAt", ADDRESS, "0x0", "latest"), 32);
  }

  @Override
  public void close() {
    source.close();
    destination.close();
  }
}
