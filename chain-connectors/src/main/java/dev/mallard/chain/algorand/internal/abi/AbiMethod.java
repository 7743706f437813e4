package dev.mallard.chain.algorand.internal.abi;

import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * An ARC-4 method. Arguments are given as {@code Long} (unsigned), {@code Integer}, {@code
 * BigInteger}, {@link RsmId} or {@link Epoch} (uintN); {@link Bytes}, {@link Hash32} or {@link
 * BridgeAddress} (byte[] and byte[N]); {@code Boolean}, {@link Address}, {@code String}, and {@link
 * List} (tuples). A {@code pay} or {@code txn} argument is not among them: it is a transaction
 * before the call.
 */
public final class AbiMethod {
  private static final Pattern SIGNATURE = Pattern.compile("\\w+\\((.*?)\\)(\\(.*\\)|\\w[^(),]*)");
  private static final Bytes RETURN_PREFIX = Bytes.fromHexString("151f7c75");
  private static final int SELECTOR_BYTES = 4;

  /** ARC-4 packs further arguments into a tuple, which this class does not do. */
  private static final int ARGUMENTS_MAX = 15;

  private final String signature;
  private final Bytes selector;
  private final List<AbiType> parameters;
  private final Function<List<Bytes>, AbiValues> result;

  private AbiMethod(String signature) {
    Matcher parts = SIGNATURE.matcher(signature);
    if (!parts.matches()) {
      throw new IllegalArgumentException("not a supported ARC-4 signature: " + signature);
    }
    this.signature = signature;
    this.selector = selectorOf(signature);
    this.parameters =
        AbiType.split(parts.group(1)).stream()
            .filter(name -> !name.equals("pay") && !name.equals("txn"))
            .map(AbiType::of)
            .toList();
    this.result = resultDecoder(parts.group(2));
    if (parameters.size() > ARGUMENTS_MAX) {
      throw new IllegalArgumentException(signature + " has more than 15 arguments");
    }
  }

  /** Parses a signature such as {@code send(pay,uint64,byte[])uint64}. */
  public static AbiMethod of(String signature) {
    return new AbiMethod(signature);
  }

  public Bytes selector() {
    return selector;
  }

  /** Returns the application arguments: the selector, and then each encoded value. */
  public List<Bytes> encode(Object... values) {
    if (values.length != parameters.size()) {
      throw new IllegalArgumentException(
          signature + " takes " + parameters.size() + " values, but got " + values.length);
    }
    return Stream.concat(
            Stream.of(selector),
            IntStream.range(0, values.length).mapToObj(i -> parameters.get(i).encode(values[i])))
        .toList();
  }

  public Transaction call(Signer sender, long applicationId, Object... values) {
    return Transaction.call(sender, applicationId, encode(values));
  }

  /** Returns the sender's payment to the application, followed by the call that it pays for. */
  public List<Transaction> payAndCall(
      Signer sender, long applicationId, long microAlgos, Object... values) {
    List<Bytes> arguments = encode(values);
    // A group may pay the same amount for several calls. The note differs between those payments,
    // so that they do not have the same transaction id.
    Bytes note = Sha512t256.hash("", Bytes.concatenate(arguments)).slice(0, Long.BYTES);
    return List.of(
        Transaction.pay(sender, Address.ofApplication(applicationId), microAlgos).withNote(note),
        Transaction.call(sender, applicationId, arguments));
  }

  /**
   * Returns the values in a call's application arguments, or empty if it calls another method. Like
   * the called program, this ignores arguments after the method's own.
   *
   * @throws IllegalArgumentException if an argument is missing or malformed
   */
  public Optional<AbiValues> decodeArguments(List<Bytes> arguments) {
    if (arguments.isEmpty() || !arguments.getFirst().equals(selector)) {
      return Optional.empty();
    }
    return Optional.of(
        AbiTuple.decodeEach(
            parameters, arguments.stream().skip(1).limit(parameters.size()).toList()));
  }

  /**
   * Returns the result in a call's last log: one value, the fields of a tuple, or none for {@code
   * void}.
   *
   * @throws IllegalArgumentException if the last log is not such a result
   */
  public AbiValues decodeResult(List<Bytes> logs) {
    return result.apply(logs);
  }

  @Override
  public String toString() {
    return signature;
  }

  static Bytes selectorOf(String signature) {
    return Sha512t256.hash(signature).slice(0, SELECTOR_BYTES);
  }

  /** Returns what follows the prefix, or empty if the log does not start with it. */
  static Optional<Bytes> after(Bytes prefix, Bytes log) {
    return log.commonPrefixLength(prefix) == prefix.size()
        ? Optional.of(log.slice(prefix.size()))
        : Optional.empty();
  }

  private static Function<List<Bytes>, AbiValues> resultDecoder(String name) {
    if (name.equals("void")) {
      return logs -> new AbiValues(List.of());
    }
    if (name.startsWith("(")) {
      AbiTuple tuple = AbiTuple.of(name);
      return logs -> tuple.decode(returned(logs));
    }
    AbiType type = AbiType.of(name);
    return logs -> new AbiValues(List.of(type.decode(returned(logs))));
  }

  private static Bytes returned(List<Bytes> logs) {
    return after(RETURN_PREFIX, logs.isEmpty() ? Bytes.EMPTY : logs.getLast())
        .orElseThrow(() -> new IllegalArgumentException("the last log is not an ARC-4 result"));
  }
}
