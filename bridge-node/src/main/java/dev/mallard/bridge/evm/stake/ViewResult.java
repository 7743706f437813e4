package dev.mallard.bridge.evm.stake;

import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.RefusedException;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.Type;
import org.web3j.utils.Numeric;

/**
 * The ABI-encoded result of a call to a contract that has no generated wrapper, such as a chain's
 * staking contract. Accessors throw an {@code IOException} if the data is too short.
 */
record ViewResult(Bytes data) {
  private static final int WORD_BYTES = 32;

  /** Simulates a call, and returns empty if it reverts or returns nothing. */
  static Optional<ViewResult> call(
      ChainClient chain, BridgeAddress to, String function, Type<?>... arguments)
      throws IOException {
    return callFrom(BridgeAddress.ZERO, chain, to, function, arguments);
  }

  /** Simulates a call from the given account, as {@link #call} does. */
  static Optional<ViewResult> callFrom(
      BridgeAddress from,
      ChainClient chain,
      BridgeAddress to,
      String function,
      Type<?>... arguments)
      throws IOException {
    String data = FunctionEncoder.encode(new Function(function, List.of(arguments), List.of()));
    try {
      return Optional.ofNullable(chain.call(from.toHex(), to.toHex(), data))
          .map(hex -> Bytes.wrap(Numeric.hexStringToByteArray(hex)))
          .filter(result -> !result.isEmpty())
          .map(ViewResult::new);
    } catch (RefusedException reverted) {
      return Optional.empty();
    }
  }

  /** Returns the result if it is exactly one number. */
  Optional<BigInteger> asNumber() {
    return data.size() == WORD_BYTES ? Optional.of(data.toUnsignedBigInteger()) : Optional.empty();
  }

  /** Returns the result if it is exactly one number of seconds, of at most 68 years. */
  Optional<Duration> asDuration() {
    return asNumber()
        .filter(seconds -> seconds.bitLength() < Integer.SIZE)
        .map(seconds -> Duration.ofSeconds(seconds.longValueExact()));
  }

  BigInteger number(int word) throws IOException {
    return slice(word * WORD_BYTES, WORD_BYTES).toUnsignedBigInteger();
  }

  BridgeAddress address(int word) throws IOException {
    int start = (word + 1) * WORD_BYTES - BridgeAddress.ADDRESS_BYTES;
    return BridgeAddress.of(slice(start, BridgeAddress.ADDRESS_BYTES).toArray());
  }

  /** Returns the dynamic value whose offset is in the given word. */
  ViewResult follow(int word) throws IOException {
    return new ViewResult(data.slice(size(word)));
  }

  /** Reads this value as a string. */
  String text() throws IOException {
    return new String(slice(WORD_BYTES, size(0)).toArray(), StandardCharsets.UTF_8);
  }

  /** Reads this value as an array of dynamic values. */
  List<ViewResult> elements() throws IOException {
    int count = size(0);
    ViewResult offsets = new ViewResult(data.slice(WORD_BYTES));
    List<ViewResult> elements = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      elements.add(offsets.follow(i));
    }
    return elements;
  }

  /** Reads this value as an array of addresses. */
  List<BridgeAddress> addresses() throws IOException {
    int count = size(0);
    List<BridgeAddress> addresses = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      addresses.add(address(i));
    }
    return addresses;
  }

  /** Reads a length or an offset. */
  private int size(int word) throws IOException {
    BigInteger size = number(word);
    if (size.compareTo(BigInteger.valueOf(data.size())) >= 0) {
      throw malformed();
    }
    return size.intValueExact();
  }

  private Bytes slice(int start, int length) throws IOException {
    if (length > data.size() - start) {
      throw malformed();
    }
    return length == 0 ? Bytes.EMPTY : data.slice(start, length);
  }

  private static IOException malformed() {
    return new IOException("the chain's stake source returned malformed data");
  }
}
