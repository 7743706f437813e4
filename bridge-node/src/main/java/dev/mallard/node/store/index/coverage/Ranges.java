package dev.mallard.node.store.index.coverage;

import java.util.ArrayList;
import java.util.List;

/** An immutable set of entry indexes or block numbers, as ascending, non-adjacent ranges. */
public record Ranges(List<Range> list) {
  public static final Ranges NONE = new Ranges(List.of());

  /** The numbers from {@code first} to {@code last}, inclusive. */
  public record Range(long first, long last) {}

  public Ranges {
    list = List.copyOf(list);
  }

  /** Returns one range, or none if {@code last} is below {@code first}. */
  public static Ranges of(long first, long last) {
    return NONE.with(first, last);
  }

  /** Returns this set with the numbers from {@code first} to {@code last} added. */
  public Ranges with(long first, long last) {
    if (last < first) {
      return this;
    }
    List<Range> result = new ArrayList<>();
    Range merged = new Range(first, last);
    int below = 0;
    for (Range range : list) {
      if (range.last < first - 1) {
        result.add(range);
        below++;
      } else if (range.first - 1 > last) {
        result.add(range);
      } else {
        merged = new Range(Math.min(merged.first, range.first), Math.max(merged.last, range.last));
      }
    }
    result.add(below, merged);
    return new Ranges(result);
  }

  /** Returns this set with the numbers from {@code first} to {@code last} removed. */
  public Ranges without(long first, long last) {
    if (last < first) {
      return this;
    }
    List<Range> result = new ArrayList<>();
    for (Range range : list) {
      if (range.first < first) {
        result.add(new Range(range.first, Math.min(range.last, first - 1)));
      }
      if (range.last > last) {
        result.add(new Range(Math.max(range.first, last + 1), range.last));
      }
    }
    return new Ranges(result);
  }

  /** Returns the numbers from {@code first} to {@code last} that this set lacks. */
  public Ranges missing(long first, long last) {
    List<Range> result = new ArrayList<>();
    long done = first - 1;
    for (Range range : list) {
      if (range.first <= last) {
        if (range.first - 1 > done) {
          result.add(new Range(done + 1, range.first - 1));
        }
        done = Math.max(done, range.last);
      }
    }
    if (done < last) {
      result.add(new Range(done + 1, last));
    }
    return new Ranges(result);
  }

  public boolean contains(long number) {
    return missing(number, number).isEmpty();
  }

  public boolean isEmpty() {
    return list.isEmpty();
  }

  /** Returns the highest number, or 0 if the set is empty. */
  public long highest() {
    return isEmpty() ? 0 : list.getLast().last;
  }
}
