package dev.mallard.picsou.internal.net.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.mallard.picsou.internal.net.NetworkFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AdmissionGateTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final List<String> evicted = new ArrayList<>();

  @Test
  void theOldestConnectionOfTheBusiestAddressIsEvicted() {
    AdmissionGate gate = new AdmissionGate(new NetLimits.Admission(3, 1000), 0);
    gate.onHostResolved("peer.example", List.of("peer"), 0);
    assertTrue(gate.tryEnter("peer", connection("peer"), 0));
    assertTrue(gate.tryEnter("a", connection("a"), 0));
    assertTrue(gate.tryEnter("b", connection("b"), 0));
    assertEquals(List.of(), evicted);

    assertTrue(gate.tryEnter("peer", connection("peer 2"), 0));
    assertEquals(List.of("a"), evicted);
    assertTrue(gate.tryEnter("c", connection("c"), 0));
    assertEquals(List.of("a", "peer"), evicted);
  }

  @Test
  void aConnectionThatLeftIsNotEvicted() {
    AdmissionGate gate = new AdmissionGate(new NetLimits.Admission(1, 1000), 0);
    Runnable never = () -> fail("a connection that left was evicted");
    assertTrue(gate.tryEnter("a", never, 0));
    gate.leave(never);
    assertTrue(gate.tryEnter("b", () -> {}, 0));
  }

  @Test
  void oneAddressCannotUseUpTheRateOfAllUnknownAddresses() {
    AdmissionGate gate = new AdmissionGate(new NetLimits.Admission(1000, 50), 0);
    int entered = 0;
    for (int i = 0; i < 1000; i++) {
      entered += gate.tryEnter("a", connection("visitor " + i), 0) ? 1 : 0;
    }
    assertEquals(10, entered);
    assertTrue(gate.tryEnter("b", connection("b"), 0));
  }

  /** A Byzantine validator registers 250 hosts, and all of them connect continuously. */
  @Test
  @Tag("G-4")
  void knownAddressesShareOneRateAndEachGetsItsShare() {
    NetLimits.Admission limits = NetLimits.defaults().admission();
    AdmissionGate gate = new AdmissionGate(limits, 0);
    int hosts = 250;
    for (int i = 0; i < hosts; i++) {
      gate.onHostResolved("host " + i, List.of("liar " + i), 0);
    }
    gate.onHostResolved("honest.example", List.of("honest"), 0);

    int seconds = 20;
    int entered = 0;
    int honest = 0;
    for (long now = 0; now < seconds * SECOND; now += SECOND / 4000) {
      entered += gate.tryEnter("liar " + now / 250_000 % hosts, connection("liar"), now) ? 1 : 0;
      if (now % (5 * SECOND) == 0) {
        Runnable attempt = connection("honest");
        honest += gate.tryEnter("honest", attempt, now) ? 1 : 0;
        gate.leave(attempt);
      }
    }

    assertEquals(4, honest);
    assertFalse(evicted.contains("honest"));
    assertTrue(entered <= (seconds + 2) * limits.perSecond() + hosts, "entered " + entered);
    assertEquals(entered - limits.placesMax(), evicted.size());
  }

  @Test
  void onlyAPeersLatestAddressCountsAsKnown() {
    AdmissionGate gate = new AdmissionGate(new NetLimits.Admission(1000, 1), 0);
    gate.onPeerAuthenticated(NetworkFixture.id(0), "old", 0);
    gate.onPeerAuthenticated(NetworkFixture.id(0), "new", 0);
    for (int i = 0; i < 2; i++) {
      assertTrue(gate.tryEnter("stranger " + i, connection("stranger"), 0));
    }

    assertFalse(gate.tryEnter("old", connection("old"), 0));
    assertTrue(gate.tryEnter("new", connection("new"), 0));
  }

  private Runnable connection(String name) {
    return new Runnable() { // Not a lambda: each connection needs a distinct callback object.
      @Override
      public void run() {
        evicted.add(name);
      }
    };
  }
}
