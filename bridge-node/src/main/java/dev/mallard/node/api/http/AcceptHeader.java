package dev.mallard.node.api.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Parses the media types and q-values of an HTTP Accept header (RFC 9110, 12.5.1), ignoring other
 * parameters. It replaces Vert.x Web's negotiation, which would serve a type that the client has
 * excluded with {@code q=0}.
 */
final class AcceptHeader {
  private static final int RANGES_MAX = 32;

  private final List<Range> ranges;

  private record Range(String type, double quality) {
    /**
     * Returns how specifically this media range of an Accept header matches a media type: 2 for an
     * exact match, 1 for a subtype wildcard, 0 for the full wildcard, and −1 for no match.
     */
    int specificity(String mediaType) {
      String family = mediaType.substring(0, mediaType.indexOf('/')) + "/*";
      return type.equals(mediaType) ? 2 : type.equals(family) ? 1 : type.equals("*/*") ? 0 : -1;
    }
  }

  private AcceptHeader(List<Range> ranges) {
    this.ranges = ranges;
  }

  static AcceptHeader parse(String header) {
    List<Range> ranges = new ArrayList<>();
    for (String part : header.split(",", RANGES_MAX)) {
      String[] fields = part.strip().toLowerCase(Locale.ROOT).split(";", -1);
      ranges.add(new Range(fields[0].strip(), quality(fields)));
    }
    return new AcceptHeader(ranges);
  }

  private static double quality(String[] fields) {
    for (int i = 1; i < fields.length; i++) {
      String field = fields[i].strip();
      if (field.matches("q=[01](\\.[0-9]{0,3})?")) {
        return Double.parseDouble(field.substring(2));
      }
    }
    return 1;
  }

  /**
   * Returns the media type in {@code offered} to which the client gave the highest q-value, or
   * empty if the client accepts none. In a tie, the type listed first in {@code offered} wins.
   */
  Optional<String> choose(List<String> offered) {
    Optional<String> best = Optional.empty();
    double bestQuality = 0;
    for (String type : offered) {
      double quality = qualityOf(type);
      if (quality > bestQuality) {
        bestQuality = quality;
        best = Optional.of(type);
      }
    }
    return best;
  }

  private double qualityOf(String mediaType) {
    int bestSpecificity = -1;
    double quality = 0;
    for (Range range : ranges) {
      int specificity = range.specificity(mediaType);
      if (specificity > bestSpecificity) {
        bestSpecificity = specificity;
        quality = range.quality();
      }
    }
    return quality;
  }
}
