package dev.mallard.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ValidatorList;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which keys may start a node. The key under test validates only in epoch 3. */
@Tag("EPOCH-4")
class KeyMembershipTest {
  private static final Epoch OWN_EPOCH = new Epoch(3);
  private static final Validators WITH_KEY = Validators.ofSource(Blocks.STREAM, 1, 1, 1);
  private static final Validators WITHOUT_KEY = Validators.ofSource(Blocks.STREAM, 1, 1);

  private final FakeRegistry registry = new FakeRegistry();

  @Test
  void aCurrentOrBondedKeyStarts() throws IOException {
    assertTrue(membership(0).mayServe(set(3)));
    registry.hasBond = true;
    assertTrue(membership(0).mayServe(set(2)));
    assertEquals(List.of(), registry.epochsRead);
  }

  @Test
  void aRotatedKeyStartsWhileItsSetIsTrusted() throws IOException {
    KeyMembership membership = membership(299);
    assertTrue(membership.mayServe(set(4)));
    assertTrue(membership.mayServe(set(4)), "a start may be repeated");
    assertTrue(membership.mayServe(set(7)));
  }

  @Test
  void aRotatedKeyIsRefusedOnceItsSetHasExpired() throws IOException {
    assertFalse(membership(300).mayServe(set(6)));
    assertEquals(List.of(5L, 4L), registry.epochsRead);
  }

  @Test
  void aWaitingNodeReadsEachSetOnce() throws IOException {
    KeyMembership membership = new KeyMembership(Validators.key(9).address(), registry, clock(0));
    for (int epoch : new int[] {1, 3, 3, 4, 4}) {
      assertFalse(membership.mayServe(set(epoch)));
    }
    assertEquals(List.of(2L, 1L, 3L), registry.epochsRead);
  }

  @Test
  void aFailedSearchIsRepeated() throws IOException {
    KeyMembership membership = membership(0);
    registry.isUnreachable = true;
    assertThrows(IOException.class, () -> membership.mayServe(set(5)));
    registry.isUnreachable = false;
    assertTrue(membership.mayServe(set(5)));
  }

  private KeyMembership membership(long nowSeconds) {
    return new KeyMembership(WITH_KEY.keyOf(2).address(), registry, clock(nowSeconds));
  }

  private static InstantSource clock(long seconds) {
    return InstantSource.fixed(Instant.ofEpochSecond(seconds));
  }

  private static StakeTable set(long number) {
    Epoch epoch = new Epoch(number);
    return (epoch.equals(OWN_EPOCH) ? WITH_KEY : WITHOUT_KEY).inEpoch(epoch);
  }

  /** A registry in which the set of epoch n is trusted until second 100 n. */
  private static final class FakeRegistry implements ValidatorList {
    private final List<Long> epochsRead = new ArrayList<>();
    private boolean hasBond;
    private boolean isUnreachable;

    @Override
    public Registry read() {
      throw new UnsupportedOperationException("not part of this fake");
    }

    @Override
    public StakeTable table(Epoch epoch) throws IOException {
      if (isUnreachable) {
        throw new IOException("unreachable");
      }
      epochsRead.add(epoch.number());
      return set(epoch.number());
    }

    @Override
    public Optional<Instant> trustedUntil(Epoch epoch) {
      return Optional.of(Instant.ofEpochSecond(100 * epoch.number()));
    }

    @Override
    public boolean isBonded(BridgeAddress key) {
      return hasBond;
    }
  }
}
