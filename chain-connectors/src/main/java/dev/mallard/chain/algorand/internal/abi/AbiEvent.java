package dev.mallard.chain.algorand.internal.abi;

import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** An ARC-28 event: a log that holds a selector and a tuple. */
public final class AbiEvent {
  private final String signature;
  private final Bytes selector;
  private final AbiTuple fields;

  private AbiEvent(String signature) {
    this.signature = signature;
    this.selector = AbiMethod.selectorOf(signature);
    this.fields = AbiTuple.of(signature.substring(Math.max(0, signature.indexOf('('))));
  }

  /** Parses a signature such as {@code Sent(uint64,byte[32])}. */
  public static AbiEvent of(String signature) {
    return new AbiEvent(signature);
  }

  public Bytes selector() {
    return selector;
  }

  /**
   * Returns the event's fields, or empty if the log has another selector.
   *
   * @throws IllegalArgumentException if the log has this selector, but is malformed
   */
  public Optional<AbiValues> decode(Bytes log) {
    return AbiMethod.after(selector, log).map(fields::decode);
  }

  @Override
  public String toString() {
    return signature;
  }
}
