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
    Bytes list = data.slice(AbiWords.number(data, AbiWords.BYTES));
    List<OutboxEntry> entries = new ArrayList<>();
    for (int i = 0; i < AbiWords.number(list, 0); i++) {
      entries.add(
          entry(list.slice(AbiWords.BYTES + AbiWords.number(list, (i + 1) * AbiWords.BYTES))));
    }
    int certificate = AbiWords.number(data, 2 * AbiWords.BYTES);
    return new ModelDelivery(entries, AbiWords.number(data, certificate + AbiWords.BYTES));
  }

  private static OutboxEntry entry(Bytes tuple) {
    int payload = AbiWords.number(tuple, 7 * AbiWords.BYTES);
    int address = BridgeAddress.ADDRESS_BYTES;
    return new OutboxEntry(
        AbiWords.number(tuple, 0),
        tuple.slice(2 * AbiWords.BYTES - address, address),
        tuple.slice(3 * AbiWords.BYTES - address, address),
        AbiWords.number(tuple, 3 * AbiWords.BYTES),
        AbiWords.number(tuple, 4 * AbiWords.BYTES),
        AbiWords.number(tuple, 5 * AbiWords.BYTES),
        BigInteger.valueOf(AbiWords.number(tuple, 6 * AbiWords.BYTES)),
        tuple.slice(payload + AbiWords.BYTES, AbiWords.number(tuple, payload)));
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
   * Returns the lowest gas limit with which this delivery succeeds. This is the gas used plus the
   * last entry's gas limit, because the Inbox reverts unless it can forward an entry's full gas
   * limit to the recipient.
   */
  public long gasNeeded(int gasCostPercent) {
    return gasUsed(gasCostPercent) + entries.getLast().gasLimit();
  }

  long gasUsed(int gasCostPercent) {
    return (BASE_GAS + ENTRY_GAS * entries.size()) * gasCostPercent / 100;
  }

  /**
   * Returns the revert data of this delivery, or empty if it succeeds, when it is sent with the gas
   * limit {@code gas} to an Inbox that has executed {@code count} entries.
   */
  public Optional<String> revertData(long count, long gas, int gasCostPercent) {
    if (last() <= count) {
      return Optional.of(error("AlreadyDelivered(uint64)", count));
    }
    if (first() > count + 1) {
      return Optional.of(error("Gap(uint64,uint64)", count + 1, first()));
    }
    long needed = gasNeeded(gasCostPercent);
    return gas < needed
        ? Optional.of(error("InsufficientGas(uint64,uint256,uint256)", last(), needed, gas))
        : Optional.empty();
  }

  private static String error(String signature, Object... arguments) {
    return AbiWords.selector(signature) + AbiWords.hex(arguments).substring(2);
  }
}
