package dev.mallard.chain.algorand.internal.contracts;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.chain.algorand.internal.contracts.model.EntryHeader;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Decodes the arguments of executed calls of the Inbox, which hold what its events leave out
 * ([AVM-3]). A malformed argument causes an {@link IllegalArgumentException}.
 */
public final class InboxCalls {

  // Positions of the arguments of the Inbox's method `accept`, not counting the selector.
  private static final int SOURCE = 0;
  private static final int FIRST_INDEX = 1;
  private static final int ENTRY_HASHES = 2;
  private static final int BUNDLE_HEADER = 4;

  // Positions of the entry's header among the arguments of `execute` or `give_up`, and of `retry`.
  // The entry's payload is the last argument.
  private static final int SETTLED_HEADER = 3;
  private static final int RETRIED_HEADER = 2;

  private InboxCalls() {}

  /**
   * An entry as a call of the Inbox has passed it in its arguments. A call of {@code give_up},
   * which settles an entry without executing it, may pass a wrong payload ([AVM-4]).
   */
  public record ShownEntry(EntryHeader header, Bytes payload) {

    public boolean hasTruePayload() {
      return header.payloadHash().equals(KeccakAccumulator.keccak(payload.toArrayUnsafe()));
    }
  }

  /** A call of {@code accept}. It may begin with entries that were already accepted ([DLV-3]). */
  public record Acceptance(long firstIndex, Bytes entryHashes, Hash32 bundleHeader) {

    /** Returns the hashes of the entries from {@code first} to {@code last}. */
    public List<Hash32> hashes(long first, long last) {
      byte[] packed = entryHashes.toArray();
      return LongStream.rangeClosed(first, last)
          .mapToObj(index -> Hash32.of(packed, (int) (index - firstIndex) * Hash32.HASH_BYTES))
          .toList();
    }
  }

  /** Decodes a call of {@code execute} or {@code give_up}, or returns empty for another method. */
  public static Optional<ShownEntry> settled(List<Bytes> arguments) {
    return InboxClient.EXECUTE
        .decodeArguments(arguments)
        .or(() -> InboxClient.GIVE_UP.decodeArguments(arguments))
        .map(values -> shown(values, SETTLED_HEADER));
  }

  /** Decodes a call of {@code retry}, or returns empty for another method. */
  public static Optional<ShownEntry> retried(List<Bytes> arguments) {
    return InboxClient.RETRY
        .decodeArguments(arguments)
        .map(values -> shown(values, RETRIED_HEADER));
  }

  /** Decodes a call of {@code accept}, or returns empty for another method. */
  public static Optional<Acceptance> accepted(List<Bytes> arguments) {
    return InboxClient.ACCEPT
        .decodeArguments(arguments)
        .map(v ->
            new Acceptance(v.uint64(FIRST_INDEX), v.bytes(ENTRY_HASHES), v.hash(BUNDLE_HEADER)));
  }

  /**
   * Returns the hash of the bundle's header if the call accepts a delivery from the source. It
   * decodes no other argument, so that other calls cannot make a search fail.
   */
  public static Optional<Hash32> bundleHeader(RsmId source, List<Bytes> arguments) {
    boolean isDelivery =
        arguments.size() > 1 + BUNDLE_HEADER
            && arguments.getFirst().equals(InboxClient.ACCEPT.selector())
            && arguments.get(1 + SOURCE).equals(Bytes.ofUnsignedLong(source.value()));
    return isDelivery
        ? Optional.of(Hash32.of(arguments.get(1 + BUNDLE_HEADER).toArray()))
        : Optional.empty();
  }

  /** Returns the signed digest in the CertificateVerifier's call, which precedes {@code accept}. */
  public static Hash32 signedDigest(List<Bytes> arguments) {
    return Hash32.of(arguments.get(1).toArray());
  }

  private static ShownEntry shown(AbiValues values, int header) {
    return new ShownEntry(
        EntryHeader.of(values.tuple(header)), values.bytes(values.values().size() - 1));
  }
}
