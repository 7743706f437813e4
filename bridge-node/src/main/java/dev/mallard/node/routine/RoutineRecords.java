package dev.mallard.node.routine;

import dev.mallard.chain.AtomicFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable state of payout releases and price votes, in one text file: named numbers, and named
 * series of timestamped amounts. Every change reads the file again and replaces it atomically, so
 * an instance that a reload is closing cannot undo the changes of its successor. Thread-safe.
 */
final class RoutineRecords {
  /** The longest period over which amounts are summed. */
  static final Duration WEEK = Duration.ofDays(7);

  /** The name of the series that records each time at which the file was found damaged. */
  static final String DAMAGE = "damage";

  private static final Logger LOG = LoggerFactory.getLogger(RoutineRecords.class);
  private static final Object FILES = new Object();
  private static final String END = "end\n";
  private static final Pattern LINE = Pattern.compile("([^ @]+(?:@[0-9]{1,16})?) (-?[0-9]{1,100})");
  private static final long HOUR_SECONDS = 3_600;

  /** The amounts that a series keeps: one for each hour that a week touches. */
  private static final long AMOUNTS_MAX = WEEK.toHours() + 1;

  private final Path file;

  RoutineRecords(Path dataFolder) {
    this.file = dataFolder.resolve("routine.txt");
  }

  /**
   * The file's content at one time. A timestamped amount is stored under the name {@code
   * SERIES@SECONDS}.
   */
  static final class State {
    private final NavigableMap<String, BigInteger> numbers = new TreeMap<>();
    private final long now;

    private State(Instant now) {
      this.now = now.getEpochSecond();
    }

    Optional<BigInteger> get(String name) {
      return Optional.ofNullable(numbers.get(name));
    }

    long count(String name) {
      return get(name).map(BigInteger::longValue).orElse(0L);
    }

    /** Sets a number, and returns the one that it replaces. */
    Optional<BigInteger> put(String name, BigInteger number) {
      return Optional.ofNullable(numbers.put(name, number));
    }

    /**
     * Removes each number whose name is {@code prefix} followed by a suffix that is not in {@code
     * kept}.
     */
    void retain(String prefix, Set<String> kept) {
      numbers
          .keySet()
          .removeIf(
              name -> name.startsWith(prefix) && !kept.contains(name.substring(prefix.length())));
    }

    private NavigableMap<String, BigInteger> amounts(String series) {
      return numbers.subMap(series + "@", true, series + "@:", false);
    }

    private static long timeOf(String name) {
      return Long.parseLong(name.substring(name.indexOf('@') + 1));
    }

    BigInteger sum(String series, Duration period) {
      return amounts(series).entrySet().stream()
          .filter(amount -> timeOf(amount.getKey()) > now - period.toSeconds())
          .map(Map.Entry::getValue)
          .reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** Adds an amount. Those of one hour are merged under their latest time, to bound the file. */
    void add(String series, BigInteger amount) {
      if (amount.signum() <= 0) {
        return;
      }
      BigInteger total = amount;
      for (String name : List.copyOf(amounts(series).keySet())) {
        if (timeOf(name) / HOUR_SECONDS == now / HOUR_SECONDS) {
          total = total.add(Objects.requireNonNull(numbers.remove(name)));
        }
      }
      numbers.put(series + "@" + now, total);
    }

    /**
     * Subtracts an amount from a series, starting with its newest entries, as when a charged cost
     * was not spent.
     */
    void subtract(String series, BigInteger amount) {
      BigInteger left = amount;
      for (Map.Entry<String, BigInteger> entry : amounts(series).descendingMap().entrySet()) {
        BigInteger taken = left.min(entry.getValue());
        entry.setValue(entry.getValue().subtract(taken));
        left = left.subtract(taken);
      }
    }

    /**
     * Drops amounts that are older than a week. Each series keeps its newest ones regardless, so
     * that a wrong chain time cannot erase them. An amount that is dated in the future gets the
     * current time, so that it expires after the normal period.
     */
    private void expire() {
      for (String name : List.copyOf(numbers.keySet())) {
        int at = name.indexOf('@');
        if (at >= 0 && timeOf(name) > now + HOUR_SECONDS) {
          add(name.substring(0, at), numbers.getOrDefault(name, BigInteger.ZERO));
          numbers.remove(name);
        }
      }
      Map<String, Integer> counts = new HashMap<>();
      for (String name : List.copyOf(numbers.descendingKeySet())) {
        int at = name.indexOf('@');
        if (at >= 0
            && counts.merge(name.substring(0, at), 1, Integer::sum) > AMOUNTS_MAX
            && timeOf(name) <= now - WEEK.toSeconds()) {
          numbers.remove(name);
        }
      }
    }

    private String text() {
      StringBuilder text = new StringBuilder();
      numbers.forEach((name, number) -> text.append(name).append(' ').append(number).append('\n'));
      return text.append(END).toString();
    }

    private boolean tryParse(String text) {
      if (!text.endsWith(END)) {
        return false;
      }
      for (String line : text.substring(0, text.length() - END.length()).lines().toList()) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
          return false;
        }
        numbers.put(fields.group(1), new BigInteger(fields.group(2)));
      }
      return true;
    }
  }

  State read(Instant now) throws IOException {
    return update(now, _ -> {});
  }

  /** Applies a change, and returns the new state once it is in the file. */
  State update(Instant now, Consumer<State> change) throws IOException {
    synchronized (FILES) {
      String before =
          Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : END;
      State state = new State(now);
      if (!state.tryParse(before)) {
        LOG.warn("{} was damaged, so routine work waits for a day. Check the disk", file);
        state = new State(now);
        state.add(DAMAGE, BigInteger.ONE);
      }
      state.expire();
      change.accept(state);
      String after = state.text();
      if (!after.equals(before)) {
        AtomicFile.write(file, after);
      }
      return state;
    }
  }
}
