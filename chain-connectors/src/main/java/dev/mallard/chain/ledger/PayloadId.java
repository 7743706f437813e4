package dev.mallard.chain.ledger;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;

/**
 * Identifies a payload that is stored outside the ledger. Concurrent writers may store different
 * payloads for the same entry index; the digest in the ledger's block identifies the payload that
 * was actually sent.
 *
 * @param index the index of the payload's entry in the stream to {@code destination}
 */
record PayloadId(RsmId destination, long index, PayloadHash hash, Hash32 digest) {
  private static final Pattern NAME =
      Pattern.compile("([1-9][0-9]{0,18})-([1-9][0-9]{0,17})-(SHA_256|CHECKSUM)-(0x[0-9a-f]{64})");

  /**
   * Returns the id of the payload that an entry refers to, or empty if the entry contains its
   * payload.
   */
  static Optional<PayloadId> of(RsmId destination, OutboxEntry entry) {
    return PayloadHash.referenceIn(entry)
        .map(digest -> new PayloadId(destination, entry.index(), PayloadHash.of(entry), digest));
  }

  /** Parses the format of {@link #name}, and returns empty for any other text. */
  static Optional<PayloadId> parse(String name) {
    Matcher parts = NAME.matcher(name);
    try {
      return parts.matches()
          ? Optional.of(
              new PayloadId(
                  new RsmId(Long.parseLong(parts.group(1))),
                  Long.parseLong(parts.group(2)),
                  PayloadHash.valueOf(parts.group(3)),
                  Hash32.fromHex(parts.group(4))))
          : Optional.empty();
    } catch (NumberFormatException tooLarge) {
      return Optional.empty();
    }
  }

  /**
   * Returns the id as text, which names the payload's file and identifies the payload in messages
   * between nodes.
   */
  String name() {
    return destination.value() + "-" + index + "-" + hash + "-" + digest.toHex();
  }

  boolean matches(Bytes payload) {
    return hash.digest(payload).equals(digest);
  }
}
