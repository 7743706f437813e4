package dev.mallard.testnet.campaign.chain;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** A decoded call of {@code Inbox.deliver}. The model does not verify signatures. */
public record ModelDelivery(List<OutboxEntry> entries, long sequence) {

  private static final int SELECTOR_BYTES = 4;
  private static final long BASE_GAS = 130_000;
  private static final long ENTRY_GAS = 25_000;

  /** Decodes the hex call data of {@code Inbox.deliver}. */
  public static ModelDelivery decode(String callData) {
    Bytes data = Bytes.fromHexString(callData).slice(SELECTOR_BYTES);
    Bytes list = data.slice(Words.number(data, Words.BYTES));
    List<OutboxEntry> entries = new ArrayList<>();
    for (int i = 0; i < Words.number(list, 0); i++) {
      entries.add(entry(list.slice(Words.BYTES + Words.number(list, (i + 1) * Words.BYTES))));
    }
    int certificate = Words.number(data, 2 * Words.BYTES);
    return new ModelDelivery(entries, Words.number(data, certificate + Words.BYTES));
  }

  private static OutboxEntry entry(Bytes tuple) {
    int payload = Words.number(tuple, 7 * Words.BYTES);
    int address = BridgeAddress.ADDRESS_BYTES;
    return new OutboxEntry(
        Words.number(tuple, 0),
        tuple.slice(2 * Words.BYTES - address, address),
        tuple.slice(3 * Words.BYTES - address, address),
        Words.number(tuple, 3 * Words.BYTES),
        Words.number(tuple, 4 * Words.BYTES),
        Words.number(tuple, 5 * Words.BYTES),
        BigInteger.valueOf(Words.number(tuple, 6 * Words.BYTES)),
        tuple.slice(payload + Words.BYTES, Words.number(tuple, payload)));
  }

  /** Returns the index of the first entry. */
  public long first() {
    return entries.getFirst().index();
  }

  /** Returns the index of the last entry. */
  public long last() {
    return entries.getLast().index();
  }

  /**
   * Returns the lowest gas limit with which this delivery succeeds. The last recipient must be able
   * to get its full gas limit.
   */
  public long gasNeeded(int pricePercent) {
    return gasUsed(pricePercent) + entries.getLast().gasLimit();
  }

  long gasUsed(int pricePercent) {
    return (BASE_GAS + ENTRY_GAS * entries.size()) * pricePercent / 100;
  }

  /**
   * Returns the revert data with which an Inbox at the given count rejects this delivery, or empty
   * if it succeeds.
   */
  public Optional<String> refusal(long count, long gas, int pricePercent) {
    if (last() <= count) {
      return Optional.of(error("AlreadyDelivered(uint64)", count));
    }
    if (first() > count + 1) {
      return Optional.of(error("Gap(uint64,uint64)", count + 1, first()));
    }
    long needed = gasNeeded(pricePercent);
    return gas < needed
        ? Optional.of(error("InsufficientGas(uint64,uint256,uint256)", last(), needed, gas))
        : Optional.empty();
  }

  private static String error(String signature, Object... arguments) {
    return Words.selector(signature) + Words.hex(arguments).substring(2);
  }
}
