package dev.mallard.operations.flow.claim;

import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The entries of a stream whose source chain prunes its blocks. This log reads the delivered
 * entries from the destination chain, and the undelivered entries from the source.
 *
 * @param delivered how many entries the destination has accepted
 * @param count how many entries the source has sent
 */
record CombinedLog(EntryLog source, long count, EntryLog destination, long delivered)
    implements EntryLog {
  @Override
  public Optional<LoggedEntry> newest(long last, Predicate<LoggedEntry> match) throws IOException {
    Search search = new Search(Math.min(last, count), match);
    Optional<String> undelivered = search.read(source, delivered + 1);
    search.next = Math.min(search.next, delivered);
    Optional<String> copies = search.read(destination, 1);
    Optional<String> originals = search.read(source, 1);
    if (search.found.isEmpty() && originals.isPresent()) {
      throw new IOException(copies.map(why -> why + "; and ").orElse("") + originals.get());
    }
    if (search.found.isEmpty() && undelivered.isPresent()) {
      throw new IOException(undelivered.get() + ", or wait until its entries are delivered");
    }
    return search.found;
  }

  @Override
  public Optional<LoggedEntry> find(long index) throws IOException {
    return index > count ? Optional.empty() : Optional.of(at(index));
  }

  /** A backward search that tests each entry once, whichever of the two logs it comes from. */
  private static final class Search {
    private final Predicate<LoggedEntry> match;
    private long next;
    private Optional<LoggedEntry> found = Optional.empty();

    Search(long last, Predicate<LoggedEntry> match) {
      this.next = last;
      this.match = match;
    }

    /**
     * Continues the search in {@code log} down to index {@code first}, unless a match is found
     * earlier. Returns the error's text if the log cannot be read, and otherwise empty.
     */
    Optional<String> read(EntryLog log, long first) {
      if (found.isPresent() || next < first) {
        return Optional.empty();
      }
      try {
        var _ =
            log.newest(
                next,
                entry -> {
                  next = entry.index() - 1;
                  found = Optional.of(entry).filter(match);
                  return found.isPresent() || next < first;
                });
        return Optional.empty();
      } catch (IOException unreadable) {
        return Optional.of(String.valueOf(unreadable.getMessage()));
      }
    }
  }
}
