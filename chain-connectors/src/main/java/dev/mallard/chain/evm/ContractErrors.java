package dev.mallard.chain.evm;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import org.web3j.abi.TypeReference;
import org.web3j.abi.datatypes.Address;

/**
 * What calls of the bridge's contracts revert with, by selector: a name for operators, a sentence
 * for those who sent a message.
 */
public final class ContractErrors {
  /** {@code Error(string)}, what {@code require} reverts with. */
  private static final String TEXT = "08c379a0";

  private static final int SELECTOR_BYTES = 4;
  private static final int WORD_BYTES = 32;
  private static final int TEXT_BYTES_MAX = 200;

  /** Knows all of them. */
  public ContractErrors() {}

  /**
   * The error's name, or its selector if no contract of ours has it.
   *
   * @param data revert data as hex, possibly empty or not hex at all
   */
  String nameOf(String data) {
    int end = 2 + 2 * SELECTOR_BYTES;
    if (data.length() < end) {
      return "no reason given";
    }
    String selector = data.substring(2, end).toLowerCase(Locale.ROOT);
    return name(selector).orElse("unknown error 0x" + selector);
  }

  /**
   * What programs tell failures apart by: the error's name, or its selector if no contract of ours
   * has it.
   */
  public String nameOf(byte[] data) {
    if (data.length < SELECTOR_BYTES) {
      return "NoReasonGiven";
    }
    String selector = HexFormat.of().formatHex(data, 0, SELECTOR_BYTES);
    return name(selector).orElse("0x" + selector);
  }

  private static Optional<String> name(String selector) {
    return TEXT.equals(selector)
        ? Optional.of("Error")
        : KnownErrors.find(selector).map(known -> known.error().getName());
  }

  /**
   * Why a call was refused, as a sentence.
   *
   * @param data what it reverted with; third parties choose it, and its end may be cut off
   */
  public String explain(byte[] data) {
    if (data.length < SELECTOR_BYTES) {
      return "no reason was given";
    }
    String selector = HexFormat.of().formatHex(data, 0, SELECTOR_BYTES);
    if (TEXT.equals(selector)) {
      return "it says: " + text(data);
    }
    return KnownErrors.find(selector)
        .map(known -> sentence(known, data))
        .orElse("the recipient refused it with an error of its own, 0x" + selector);
  }

  private static String sentence(KnownErrors.Known known, byte[] data) {
    String said = known.sentence();
    var parameters = known.error().getParameters();
    for (int i = 0; i < parameters.size(); i++) {
      String argument = argument(parameters.get(i), data, SELECTOR_BYTES + i * WORD_BYTES);
      said = said.replace("{" + i + "}", argument).replace("{" + i + " time}", time(argument));
    }
    return said;
  }

  private static String argument(TypeReference<?> type, byte[] data, int from) {
    if (data.length < from + WORD_BYTES) {
      return "?";
    }
    return type.getType().equals(Address.class)
        ? BridgeAddress.of(data, from + WORD_BYTES - BridgeAddress.ADDRESS_BYTES).toHex()
        : new BigInteger(1, data, from, WORD_BYTES).toString();
  }

  /** Of seconds; the largest numbers stand for never. */
  private static String time(String seconds) {
    return seconds.matches("[0-9]{1,11}")
        ? Instant.ofEpochSecond(Long.parseLong(seconds)).toString()
        : "a time that is not known yet";
  }

  /** The text of {@code Error(string)}: printable letters only, because it ends in terminals. */
  private static String text(byte[] data) {
    int from = SELECTOR_BYTES + 2 * WORD_BYTES;
    if (data.length < from) {
      return "?";
    }
    int length =
        new BigInteger(1, data, from - WORD_BYTES, WORD_BYTES)
            .min(BigInteger.valueOf(Math.min(TEXT_BYTES_MAX, data.length - from)))
            .intValue();
    return new String(data, from, length, US_ASCII).replaceAll("[^ -~]", "?");
  }
}
