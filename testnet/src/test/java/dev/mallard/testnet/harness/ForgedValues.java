package dev.mallard.testnet.harness;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.utils.Numeric;

/**
 * Builds entries with the boundary values of every field that a certificate can set, for an Inbox
 * of any family. All entries have the index 0, and longs stand for unsigned 64-bit numbers.
 *
 * @param transfer a genuine transfer from the forgers' chain, which serves as a template
 * @param deposit a genuine transfer in the opposite direction
 */
public record ForgedValues(OutboxEntry transfer, OutboxEntry deposit) {
  private static final List<Long> NUMBERS =
      List.of(0L, 1L, 1L << 47, Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE, -4L);
  private static final Bytes NO_ACCOUNT = Bytes.repeat((byte) 0, BridgeAddress.ADDRESS_BYTES);
  private static final int AMOUNT_AT = 28;

  /** Receipts for impossible indexes, with the highest fees, and with unknown outcomes. */
  public List<OutboxEntry> receipts() {
    return NUMBERS.stream()
        .flatMap(first ->
            Stream.of(Bytes.of(1), Bytes.of(1, 2, 3), Bytes.of(0, 255))
                .map(outcomes -> system(1, Bytes.ofUnsignedLong(first), ones(16), outcomes)))
        .toList();
  }

  /** Refunds and malformed answers, for the deposit and for messages that were never sent. */
  public List<OutboxEntry> answers() {
    return NUMBERS.stream()
        .flatMap(index ->
            Stream.of(deposit.payload(), withAmount(deposit, ONE).payload(), Bytes.EMPTY)
                .map(echo -> failure(index, deposit.sender(), echo)))
        .toList();
  }

  /** Returns an answer that reports a message's failure to a sender. */
  public static OutboxEntry failure(long index, Bytes sender, Bytes echo) {
    return system(
        2, Bytes.ofUnsignedLong(index), Bytes.of(2), sender, Bytes.of(0, 4), ones(4), echo);
  }

  /**
   * Returns the bridge's own control entries with boundary values: confirmations of validator sets,
   * notices of their replacement, cancellations, and entries that no Inbox can decode.
   */
  public List<OutboxEntry> governance() {
    List<OutboxEntry> entries = new ArrayList<>();
    NUMBERS.forEach(epoch -> entries.add(system(4, Bytes.ofUnsignedLong(epoch))));
    Collections.addAll(
        entries,
        system(5),
        system(6, ones(32)),
        system(6, number(ZERO, 32)),
        system(7, ones(1)),
        system(2, ones(31)),
        system(255),
        system(0).withPayload(Bytes.EMPTY),
        system(3, ones(72)));
    return entries;
  }

  /**
   * Returns transfers with extreme amounts, and transfers with malformed payloads. The latter fail,
   * and their responses echo those payloads.
   */
  public List<OutboxEntry> transfers() {
    List<OutboxEntry> entries = new ArrayList<>();
    Stream.of(ZERO, ONE, max(63), max(64), max(256), max(256))
        .forEach(amount -> entries.add(withAmount(transfer, amount)));
    int size = transfer.payload().size();
    Stream.of(Bytes.EMPTY, ones(size), ones(size + 1), number(ZERO, size))
        .forEach(payload -> entries.add(transfer.withPayload(payload)));
    return entries;
  }

  /** Failing messages with every flag, the highest fee and extreme deadlines. */
  public List<OutboxEntry> messages(int payloadBytes) {
    return Stream.of(0L, 1L, Long.MAX_VALUE, -1L)
        .map(deadline ->
            new OutboxEntry(
                0,
                transfer.sender(),
                NO_ACCOUNT,
                0xffff_ffffL,
                0x7f,
                deadline,
                max(96),
                ones(payloadBytes)))
        .toList();
  }

  /**
   * Returns a validator set in which one key has the highest possible stake, and all others none.
   * The fault bound u is as high as an Inbox allows, and r is zero.
   */
  public static OutboxEntry set(long epoch, long expiry, BridgeAddress key, int size) {
    List<Bytes> rows = new ArrayList<>();
    rows.add(Bytes.concatenate(ones(12), Bytes.wrap(key.toBytes())));
    IntStream.range(1, size)
        .forEach(i -> rows.add(number(max(160).subtract(BigInteger.valueOf(size - 1L - i)), 32)));
    return system(
        3,
        Bytes.ofUnsignedLong(epoch),
        Bytes.ofUnsignedLong(expiry),
        number(max(95), 12),
        number(ZERO, 12),
        Bytes.concatenate(rows));
  }

  public static OutboxEntry withAmount(OutboxEntry transfer, BigInteger amount) {
    Bytes payload = transfer.payload();
    return transfer.withPayload(
        Bytes.concatenate(
            payload.slice(0, AMOUNT_AT), number(amount, 32), payload.slice(AMOUNT_AT + 32)));
  }

  private static BigInteger max(int bits) {
    return ONE.shiftLeft(bits).subtract(ONE);
  }

  private static OutboxEntry system(int kind, Bytes... fields) {
    Bytes payload = Bytes.concatenate(Bytes.of(kind), Bytes.concatenate(fields));
    return new OutboxEntry(0, ones(20), NO_ACCOUNT, 0, OutboxEntry.SYSTEM, 0, ZERO, payload);
  }

  private static Bytes ones(int size) {
    return Bytes.repeat((byte) 0xff, size);
  }

  private static Bytes number(BigInteger value, int size) {
    return Bytes.wrap(Numeric.toBytesPadded(value, size));
  }
}
