package dev.mallard.chain.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RangePagerTest {
  private static final int KEYS = 50_000;
  private static final int PAGE_KEYS = 50;

  private long visited;
  private long requests;

  private static Key key(String layout, int i, SplittableRandom random) {
    return switch (layout) {
      case "decimal" -> Key.of("app/" + i);
      case "hex" -> Key.of("app/" + HexFormat.of().toHexDigits((long) i));
      case "binary" -> Key.of(Bytes.ofUnsignedLong(random.nextLong() >>> random.nextInt(2)));
      default ->
          Key.of(
              "/registry/"
                  + List.of("pods", "events", "secrets").get(i % 3)
                  + "/team-"
                  + random.nextInt(1 + random.nextInt(200))
                  + "/deployment-with-a-long-name-"
                  + Long.toString(random.nextLong() >>> 1, 36));
    };
  }

  /**
   * If every request covered the whole rest of the range, etcd would visit each key 500 times on
   * average.
   */
  @ParameterizedTest
  @ValueSource(strings = {"decimal", "hex", "binary", "kubernetes"})
  void everyKeyIsReadOnceAndEtcdVisitsEachOnlyAFewTimes(String layout) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    List<Key> keys =
        IntStream.range(0, KEYS).mapToObj(i -> key(layout, i, random)).distinct().sorted().toList();
    RangePager pager =
        new RangePager((range, keysMax, revision) -> fakeRange(keys, range, keysMax));
    List<Key> read = new ArrayList<>();
    EtcdClient.Reading page;
    do {
      page =
          pager.read(
              new KeyRange(read.isEmpty() ? Key.EMPTY : read.getLast().next(), Key.END),
              PAGE_KEYS,
              1);
      read.addAll(page.found().keySet());
    } while (!page.isAll());

    assertEquals(keys, read);
    assertTrue(visited < 25L * KEYS, "keys visited: " + visited / KEYS + " times");
    assertTrue(requests < 20 * KEYS / PAGE_KEYS, "requests: " + requests);
  }

  @Test
  void largeValuesAfterSmallOnesAreLoadedInSmallAmounts() throws IOException {
    List<Key> keys = IntStream.range(1_000, 2_300).mapToObj(i -> Key.of("k" + i)).toList();
    Bytes large = Bytes.wrap(new byte[1_000_000]);
    List<Long> loaded = new ArrayList<>();
    RangePager pager =
        new RangePager((range, keysMax, revision) -> {
          EtcdClient.Reading read = fakeRange(keys, range, keysMax);
          NavigableMap<Key, KeyValue> late = read.found().tailMap(Key.of("k2"), true);
          late.replaceAll((key, pair) -> new KeyValue(key, large, 1, 1, 0));
          loaded.add((long) late.size() * large.size());
          return read;
        });

    EtcdClient.Reading page = pager.read(KeyRange.below(Key.EMPTY), 1_024, 1);
    while (!page.isAll()) {
      page = pager.read(new KeyRange(page.found().lastKey().next(), Key.END), 1_024, 1);
    }

    assertEquals(300_000_000, loaded.stream().mapToLong(bytes -> bytes).sum());
    assertTrue(Collections.max(loaded) <= 32_000_000, "bytes: " + Collections.max(loaded));
  }

  @Test
  void requestsShrinkAfterATimeout() throws IOException {
    List<Key> keys = IntStream.range(1_000, 2_000).mapToObj(i -> Key.of("k" + i)).toList();
    List<Integer> failed = new ArrayList<>();
    RangePager pager =
        new RangePager((range, keysMax, revision) -> {
          if (revision == 1) {
            return fakeRange(keys, range, keysMax);
          }
          failed.add(keysMax);
          throw new IOException("timeout");
        });
    pager.read(KeyRange.below(Key.EMPTY), 1_024, 1);

    for (int attempt = 0; attempt < 4; attempt++) {
      assertThrows(IOException.class, () -> pager.read(KeyRange.below(Key.EMPTY), 1_024, 2));
    }

    assertEquals(List.of(32, 8, 2, 1), failed);
  }

  private EtcdClient.Reading fakeRange(List<Key> keys, KeyRange range, int keysMax) {
    List<Key> within = keys.subList(indexOf(keys, range.from()), indexOf(keys, range.to()));
    NavigableMap<Key, KeyValue> found = new TreeMap<>();
    within.stream()
        .limit(keysMax)
        .forEach(key -> found.put(key, new KeyValue(key, Bytes.EMPTY, 1, 1, 0)));
    visited += within.size();
    requests++;
    return new EtcdClient.Reading(1, found, within.size());
  }

  private static int indexOf(List<Key> keys, Key key) {
    int index = Collections.binarySearch(keys, key);
    return index < 0 ? -index - 1 : index;
  }
}
