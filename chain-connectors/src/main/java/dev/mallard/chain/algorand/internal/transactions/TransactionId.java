package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.Base32Text;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import org.apache.tuweni.bytes.Bytes32;

/** The id (TxID) of a transaction. Its text form is base32. */
public record TransactionId(Bytes32 bytes) {
  /** Returns the id of the transaction that has exactly these fields. */
  public static TransactionId of(MsgpackMap fields) {
    return new TransactionId(Sha512t256.hash("TX", fields.encoded()));
  }

  /**
   * Parses the text form.
   *
   * @throws IllegalArgumentException if the text is not a transaction id
   */
  public static TransactionId parse(String text) {
    return Base32Text.decode(text, Bytes32.SIZE)
        .map(bytes -> new TransactionId(Bytes32.wrap(bytes.toArray())))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "not an Algorand transaction id: expected 52 characters of base32"));
  }

  @Override
  public String toString() {
    return Base32Text.encode(bytes);
  }
}
