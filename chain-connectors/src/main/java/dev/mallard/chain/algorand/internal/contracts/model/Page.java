package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * The Inbox's box for 64 consecutive entries of a stream. It exists while any of them is pending,
 * that is, accepted but not yet executed or given up ([AVM-3]).
 *
 * @param dues for each entry, the {@linkplain SourceBox#clock clock} value at which its time for
 *     execution ends; 0 unless it is pending
 * @param digest the SHA-256 of {@link #hashes}; zeros until the page's last entry is accepted
 */
public record Page(long number, List<Long> dues, Base base, Hash32 digest) {
  public static final int ENTRIES = 64;

  static final AbiTuple LAYOUT = AbiTuple.of("(byte[256],uint64,uint64,uint64,byte[32],byte[32])");

  /** The stream's state before the delivery that created the page. */
  public record Base(long count, long sequence, long epoch, Hash32 acc) {}

  public Page {
    dues = List.copyOf(dues);
  }

  public static Page decode(long number, Bytes box) {
    AbiValues v = LAYOUT.decode(box);
    List<Long> dues =
        IntStream.range(0, ENTRIES)
            .mapToObj(i -> v.bytes(0).slice(Integer.BYTES * i, Integer.BYTES).toLong())
            .toList();
    return new Page(
        number,
        dues,
        new Base(v.uint64(1), SourceBox.cappedSequence(v.uint64(2)), v.uint64(3), v.hash(4)),
        v.hash(5));
  }

  /** Returns the number of the page that covers an index. */
  public static long numberOf(long index) {
    return (index - 1) / ENTRIES;
  }

  public long firstIndex() {
    return number * ENTRIES + 1;
  }

  public long lastIndex() {
    return (number + 1) * ENTRIES;
  }

  /**
   * Returns the {@linkplain SourceBox#clock clock} value after which an entry may be settled
   * without execution, or 0 unless it is pending in this page.
   */
  public long due(long index) {
    return index < firstIndex() || index > lastIndex() ? 0 : dues.get((int) (index - firstIndex()));
  }

  /** Returns the indexes of the pending entries, in ascending order. */
  public List<Long> pending() {
    return LongStream.rangeClosed(firstIndex(), lastIndex())
        .filter(index -> due(index) != 0)
        .boxed()
        .toList();
  }

  /**
   * Returns the concatenated hashes of a full page's entries, except those accepted before the page
   * was created. A call passes them to prove an entry against {@link #digest}.
   */
  public Bytes hashes(LongFunction<Hash32> entryHash) {
    return Bytes.concatenate(
        LongStream.rangeClosed(Math.max(firstIndex(), base.count() + 1), lastIndex())
            .mapToObj(index -> Bytes.wrap(entryHash.apply(index).toBytes()))
            .toList());
  }
}
