package dev.mallard.chain.algorand.internal.algod;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/** Reads many boxes as they were after one round. Algod keeps that state for only a few rounds. */
public final class BoxScan {
  /** The maximum number of boxes that one scan reads. */
  public static final int BOXES_MAX = 500_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final AlgodHttp http;

  /** Creates a client without connecting. The URL carries the API token, if one is needed. */
  public BoxScan(URI url) {
    this.http = new AlgodHttp(url, "", TIMEOUT);
  }

  /**
   * Decodes the boxes whose names start with a prefix, in the order of their names.
   *
   * @param decode takes the rest of a box's name, and its value
   * @throws AlgodException.Rejected if algod does not have the round's state
   */
  public <T> List<T> read(
      long application, Bytes prefix, long round, BiFunction<Bytes, Bytes, T> decode)
      throws IOException {
    List<T> boxes = new ArrayList<>();
    Bytes last = Bytes.EMPTY;
    while (boxes.size() < BOXES_MAX) {
      Bytes after = last;
      String path =
          ("/v2/applications/" + Long.toUnsignedString(application) + "/boxes?include=values")
              + ("&limit="
                  + BoxNames.LIMIT_MAX
                  + "&round="
                  + round
                  + "&prefix="
                  + Algod.parameter(prefix))
              + (after.isEmpty() ? "" : "&next=" + Algod.parameter(after));
      BoxNames page =
          get(
              path,
              body -> {
                Json json = Json.parse(body);
                BoxNames names =
                    BoxNames.of(json, prefix, after, BoxNames.LIMIT_MAX).requireRound(round);
                // A page whose decoding fails halfway is requested again, so its boxes are added to
                // the result only once all are decoded.
                List<T> decoded = new ArrayList<>();
                for (Json box : json.objects("boxes")) {
                  decoded.add(decode.apply(box.bytes("name").slice(prefix.size()), valueOf(box)));
                }
                boxes.addAll(decoded);
                return names;
              });
      if (!page.hasMore()) {
        return boxes;
      }
      last = page.names().getLast();
    }
    throw new IOException(
        "application " + application + " has more than " + BOXES_MAX + " boxes to read");
  }

  /**
   * Requests a page of boxes. If algod rejects the request, this adds algod's URL to the error
   * message.
   */
  private BoxNames get(String path, Function<byte[], BoxNames> decode) throws AlgodException {
    try {
      return http.get(path, decode);
    } catch (AlgodException.Rejected refused) {
      throw new AlgodException.Rejected(
          "algod at " + http.name() + ": " + refused.getMessage(), refused.reason());
    }
  }

  static Bytes valueOf(Json box) {
    return box.has("value") ? box.bytes("value") : Bytes.EMPTY;
  }
}
