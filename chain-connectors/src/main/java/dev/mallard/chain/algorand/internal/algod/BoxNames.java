package dev.mallard.chain.algorand.internal.algod;

import java.util.Arrays;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * One page of an application's box names after a round, in ascending byte order.
 *
 * @param hasMore whether further names follow; algod may end a page before the requested limit
 */
public record BoxNames(long round, List<Bytes> names, boolean hasMore) {
  /** The maximum number of names in one page of a listing. */
  public static final int LIMIT_MAX = 10_000;

  public BoxNames {
    names = List.copyOf(names);
  }

  /** Reads a page, and checks it against the request, so that paging always makes progress. */
  static BoxNames of(Json json, Bytes prefix, Bytes after, int limit) {
    List<Bytes> names = json.objects("boxes").stream().map(box -> box.bytes("name")).toList();
    boolean hasMore = json.has("next-token");
    if (names.size() > limit || (hasMore && names.isEmpty())) {
      throw new IllegalArgumentException("a page of boxes has " + names.size() + " names");
    }
    Bytes previous = after;
    for (Bytes name : names) {
      if (name.commonPrefixLength(prefix) < prefix.size()
          || Arrays.compareUnsigned(name.toArrayUnsafe(), previous.toArrayUnsafe()) <= 0) {
        throw new IllegalArgumentException("a box name lacks the prefix, or is out of order");
      }
      previous = name;
    }
    return new BoxNames(json.uint63("round"), names, hasMore);
  }

  BoxNames requireRound(long requested) {
    if (round != requested) {
      throw new IllegalArgumentException("the boxes are those of round " + round);
    }
    return this;
  }
}
