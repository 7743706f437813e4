package dev.mallard.chain.evm.internal.contracts;

import dev.mallard.chain.evm.internal.rpc.AbiReader;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** The fields that decide an entry's fee and cost, from the call data of {@code Inbox.deliver}. */
public record DeliveredEntry(long gasLimit, int flags, BigInteger fee, int payloadBytes) {

  /** The length of the prefix {@code 0x} and a selector. */
  private static final int SELECTOR_CHARS = 10;

  /** The position of the entries among the call's arguments. */
  private static final int ENTRIES = 1;

  /**
   * Decodes the last {@code count} entries in the call data of {@code Inbox.deliver}. Like the
   * Inbox, which skips entries that it already has, it does not read the entries before them.
   *
   * @param input the call data in hex
   * @throws IOException if the data is not a well-formed call with that many entries
   */
  public static List<DeliveredEntry> lastOf(String input, int count) throws IOException {
    try {
      AbiReader call =
          new AbiReader(HexFormat.of().parseHex(input, SELECTOR_CHARS, input.length()));
      int length = call.length(ENTRIES);
      if (count > length) {
        throw new IOException("it has only " + length + " entries");
      }
      List<DeliveredEntry> entries = new ArrayList<>();
      for (int i = length - count; i < length; i++) {
        AbiReader entry = call.element(ENTRIES, i);
        entries.add(
            new DeliveredEntry(
                entry.number(3, Integer.SIZE),
                (int) entry.number(4, Byte.SIZE),
                entry.unsigned(6, 96),
                entry.dynamicBytes(7).length));
      }
      return entries;
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
      throw new IOException("the call data of a delivery is malformed", malformed);
    }
  }
}
