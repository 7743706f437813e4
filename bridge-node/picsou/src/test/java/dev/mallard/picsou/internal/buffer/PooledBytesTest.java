package dev.mallard.picsou.internal.buffer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

class PooledBytesTest {
  private static final int SIZE = 5_000;

  /** Pooled bytes, their true content, and the references that should keep them readable. */
  private record Tracked(PooledBytes bytes, Bytes content, List<Hold> holds, Set<Object> live) {
    Tracked(PooledBytes bytes, Bytes content) {
      this(bytes, content, new ArrayList<>(), new HashSet<>(Set.of("owner")));
    }
  }

  @Property(tries = 100)
  void noOrderOfHoldsAndReleasesShowsOtherBytes(@ForAll long seed) {
    Random random = new Random(seed);
    List<Tracked> all = new ArrayList<>();
    for (int step = 0; step < 100; step++) {
      if (all.isEmpty() || random.nextInt(6) == 0) {
        Bytes content = Bytes.random(SIZE, random);
        all.add(new Tracked(pooled(content), content));
      }
      changeOne(all, random);
      for (Tracked tracked : all) {
        try {
          assertEquals(tracked.bytes(), tracked.content());
        } catch (IllegalStateException released) {
          assertEquals(Set.of(), tracked.live());
        }
      }
    }
  }

  private static void changeOne(List<Tracked> all, Random random) {
    Tracked one = all.get(random.nextInt(all.size()));
    int action = random.nextInt(4);
    if (action == 0) {
      PooledBytes.release(one.bytes());
      one.live().remove("owner");
    } else if (action == 1 && !one.holds().isEmpty()) {
      Hold hold = one.holds().get(random.nextInt(one.holds().size()));
      hold.release();
      one.live().remove(hold);
    } else if (action == 2 && !one.live().isEmpty()) {
      one.holds().add(PooledBytes.hold(one.bytes()));
      one.live().add(one.holds().getLast());
    } else if (action == 3 && !one.live().isEmpty()) {
      int from = random.nextInt(one.content().size() / 8);
      Bytes rest = one.content().slice(from);
      all.add(new Tracked(PooledBytes.range(one.bytes(), from, rest.size()), rest));
    }
  }

  @Test
  void theLastReleaseLetsTheArrayBeReused() {
    PooledBytes bytes = filled(1);
    byte[] array = arrayOf(bytes);
    Hold hold = PooledBytes.hold(bytes);

    PooledBytes.release(bytes);
    assertNotSame(array, arrayOf(filled(2)));
    hold.release();

    assertSame(array, arrayOf(filled(3)));
    assertThrows(IllegalStateException.class, () -> bytes.get(0));
    assertThrows(IllegalStateException.class, () -> PooledBytes.hold(bytes));
    assertEquals(SIZE, bytes.size());
  }

  @Test
  void releasingDuringAReadDoesNotRecycleTheArray() {
    PooledBytes bytes = filled(1);
    int read =
        PooledBytes.read(
            bytes,
            (array, at, _) -> {
              PooledBytes.release(bytes);
              assertEquals(2, filled(2).get(0));
              return (int) array[at];
            });
    assertEquals(1, read);
  }

  @Test
  void derivedValuesOutliveTheRelease() {
    PooledBytes bytes = filled(1);
    List<Bytes> derived =
        List.of(
            bytes.copy(), bytes.slice(0), bytes.mutableCopy(), Bytes.wrap(bytes.toArrayUnsafe()));
    assertEquals(derived.getFirst().hashCode(), bytes.hashCode());

    PooledBytes.release(bytes);
    assertEquals(2, filled(2).get(0));

    derived.forEach(value -> assertEquals(Bytes.repeat((byte) 1, SIZE), value));
  }

  @Test
  void onlyALargeRangeSharesTheArray() {
    PooledBytes bytes = filled(1);
    assertSame(arrayOf(bytes), arrayOf(PooledBytes.range(bytes, 100, SIZE - 100)));
    assertEquals(100, arrayOf(PooledBytes.range(bytes, 0, 100)).length);
  }

  @Test
  void earlierContentOfTheArrayIsUnreachable() {
    assertThrows(IllegalStateException.class, () -> PooledBytes.write(SIZE, out -> out.putInt(1)));
    assertThrows(IndexOutOfBoundsException.class, () -> filled(1).get(SIZE));
    assertThrows(IndexOutOfBoundsException.class, () -> filled(1).slice(1, SIZE));
    assertThrows(IndexOutOfBoundsException.class, () -> PooledBytes.range(filled(1), 1, SIZE));
  }

  @Test
  void memoryGrowsWithTheBytesReceivedAndNotWithTheDeclaredLength() {
    GrowingBuffer buffer = new GrowingBuffer();
    int received = 0;
    while (!buffer.fill(ByteBuffer.allocate(1_000), 2_000_000)) {
      received += 1_000;
      assertTrue(buffer.capacity() <= 4.25 * Math.max(received, 4_096));
    }
    assertEquals(2_000_000, buffer.take().size());
    assertEquals(0, buffer.capacity());
  }

  private static PooledBytes filled(int value) {
    return pooled(Bytes.repeat((byte) value, SIZE));
  }

  private static PooledBytes pooled(Bytes content) {
    return PooledBytes.write(content.size(), content::appendTo);
  }

  private static byte[] arrayOf(PooledBytes bytes) {
    return PooledBytes.read(bytes, (array, _, _) -> array);
  }
}
