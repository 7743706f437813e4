package dev.mallard.chain.evm;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.mallard.chain.evm.internal.rpc.KnownErrors;
import dev.mallard.chain.evm.internal.rpc.NativeAmounts;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.web3j.abi.TypeReference;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.generated.Bytes32;

/**
 * Decodes the revert data of the bridge's contracts, into an error name for operators or a sentence
 * for the sender of a message.
 */
public final class ContractErrors {
  private static final int SELECTOR_BYTES = 4;
  private static final int WORD_BYTES = 32;
  private static final int TEXT_BYTES_MAX = 200;

  /** Matches a revert and the EVM's exceptional halts, with or without spaces between words. */
  private static final Pattern EXECUTION_FAILURE =
      Pattern.compile(
          "(?i)revert|out ?of ?gas|invalid ?(fe)?opcode|invalid ?jump"
              + "|stack ?(underflow|overflow|limit)|return ?data ?out ?of ?bounds"
              + "|write ?protection");

  /** Creates a decoder for the errors of all bridge contracts. */
  public ContractErrors() {}

  /**
   * Returns whether an RPC error message means that a contract's execution failed, rather than the
   * endpoint. Contracts older than the REVERT opcode fail with an invalid opcode or jump.
   */
  public static boolean isExecutionFailure(String message) {
    return EXECUTION_FAILURE.matcher(message).find();
  }

  /**
   * Returns a machine-readable identifier of the error: its name, its selector if neither a bridge
   * contract nor a common token declares it, or {@code NoReasonGiven} if the data is shorter than a
   * selector.
   */
  public String nameOf(byte[] data) {
    if (data.length < SELECTOR_BYTES) {
      return "NoReasonGiven";
    }
    String selector = HexFormat.of().formatHex(data, 0, SELECTOR_BYTES);
    return KnownErrors.name(selector).orElse("0x" + selector);
  }

  /**
   * Returns a sentence that explains why a call reverted.
   *
   * @param data the revert data, which third parties control and which may be truncated
   */
  public String explain(byte[] data) {
    return explain(data, NativeAmounts.UNIT);
  }

  /** Like {@link #explain(byte[])}, with the symbol that follows amounts of the native token. */
  public String explain(byte[] data, String nativeUnit) {
    if (data.length < SELECTOR_BYTES) {
      return "no reason was given";
    }
    String selector = HexFormat.of().formatHex(data, 0, SELECTOR_BYTES);
    if (KnownErrors.ERROR_STRING_SELECTOR.equals(selector)) {
      return "the contract reverted with: " + text(data);
    }
    return KnownErrors.find(selector)
        .map(known -> sentence(known, data, nativeUnit))
        .orElse("the contract reverted with the unknown custom error 0x" + selector);
  }

  private static String sentence(KnownErrors.Known known, byte[] data, String nativeUnit) {
    String message = known.sentence();
    var parameters = known.error().getParameters();
    for (int i = 0; i < parameters.size(); i++) {
      String argument = argument(parameters.get(i), data, SELECTOR_BYTES + i * WORD_BYTES);
      message =
          message
              .replace("{" + i + "}", argument)
              .replace("{" + i + " time}", time(argument))
              .replace("{" + i + " native}", NativeAmounts.labelled(tokens(argument), nativeUnit));
    }
    return message;
  }

  private static String tokens(String wei) {
    return wei.matches("[0-9]+") ? NativeAmounts.format(new BigInteger(wei)) : "?";
  }

  private static String argument(TypeReference<?> type, byte[] data, int from) {
    if (data.length < from + WORD_BYTES) {
      return "?";
    }
    if (type.getType().equals(Bytes32.class)) {
      return "0x" + HexFormat.of().formatHex(data, from, from + WORD_BYTES);
    }
    return type.getType().equals(Address.class)
        ? BridgeAddress.of(data, from + WORD_BYTES - BridgeAddress.ADDRESS_BYTES).toHex()
        : new BigInteger(1, data, from, WORD_BYTES).toString();
  }

  /**
   * Formats Unix seconds as an instant. The contracts use very large numbers for "never", which are
   * shown as an unknown time.
   */
  private static String time(String seconds) {
    return seconds.matches("[0-9]{1,11}")
        ? Instant.ofEpochSecond(Long.parseLong(seconds)).toString()
        : "a time that is not known yet";
  }

  /**
   * Returns the message of an {@code Error(string)}, truncated and restricted to printable ASCII
   * because it is shown in terminals.
   */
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
