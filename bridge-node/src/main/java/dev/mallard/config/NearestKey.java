package dev.mallard.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Suggests the closest known name for a misspelt key or environment variable. */
final class NearestKey {
  private static final int NAME_CHARS_MAX = 100;

  private NearestKey() {}

  /**
   * Returns the advice for an error about an unknown key. The advice suggests the closest known
   * key.
   */
  static String remedyFor(String unknown, Set<String> keys) {
    return "no such key; did you mean " + nearest(unknown, keys) + "? Otherwise remove it";
  }

  /**
   * Returns the advice for an error about an unknown environment variable. The advice suggests the
   * closest known variable.
   */
  static String remedyForVariable(String unknown, Set<String> keys) {
    List<String> known = keys.stream().map(ConfigKey::variableOf).toList();
    return "no such variable; did you mean " + nearest(unknown, known) + "? Otherwise unset it";
  }

  /**
   * Returns the name with the smallest edit distance to {@code unknown}, ignoring case, hyphens and
   * underscores.
   */
  static String nearest(String unknown, Collection<String> names) {
    String cut = unknown.length() > NAME_CHARS_MAX ? unknown.substring(0, NAME_CHARS_MAX) : unknown;
    String normalized = normalize(cut);
    return names.stream()
        .min(Comparator.comparingInt(name -> editDistance(normalized, normalize(name))))
        .orElseThrow();
  }

  private static String normalize(String name) {
    return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
  }

  /** Computes the Levenshtein distance, keeping only two rows of the matrix. */
  private static int editDistance(String from, String to) {
    int[] above = new int[to.length() + 1];
    for (int column = 0; column <= to.length(); column++) {
      above[column] = column;
    }
    for (int row = 1; row <= from.length(); row++) {
      int[] line = new int[to.length() + 1];
      line[0] = row;
      for (int column = 1; column <= to.length(); column++) {
        int swap = above[column - 1] + (from.charAt(row - 1) == to.charAt(column - 1) ? 0 : 1);
        line[column] = Math.min(swap, 1 + Math.min(above[column], line[column - 1]));
      }
      above = line;
    }
    return above[to.length()];
  }
}
