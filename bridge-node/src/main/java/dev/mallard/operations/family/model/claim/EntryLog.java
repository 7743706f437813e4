package dev.mallard.operations.family.model.claim;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The past entries of one stream. */
@FunctionalInterface
public interface EntryLog {
  /**
   * Searches backwards from an index, which may lie beyond the stream's end.
   *
   * @throws IOException if the search ends at entries that cannot be read
   */
  Optional<LoggedEntry> newest(long last, Predicate<LoggedEntry> match) throws IOException;

  /** Returns an entry that is known to have been sent. */
  default LoggedEntry at(long index) throws IOException {
    return range(index, index).getFirst();
  }

  /**
   * Like {@link #at}, but returns empty if the log knows that the source has sent fewer entries.
   */
  default Optional<LoggedEntry> find(long index) throws IOException {
    return Optional.of(at(index));
  }

  /** Returns the entries {@code first} to {@code last}, in order. */
  default List<LoggedEntry> range(long first, long last) throws IOException {
    List<LoggedEntry> found = new ArrayList<>();
    var _ =
        newest(
            last, entry -> entry.index() < first || (found.add(entry) && entry.index() == first));
    if (found.size() != last - first + 1) {
      throw new IOException(
          "the chains' nodes lack some of the entries "
              + first
              + " to "
              + last
              + ": use an archive RPC");
    }
    return found.reversed();
  }
}
