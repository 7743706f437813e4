package dev.mallard.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AdmissionGateTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final List<String> ended = new ArrayList<>();

  @Test
  void theOldestOfThoseFromTheFullestAddressMakesRoom() {
    AdmissionGate gate = new AdmissionGate(new NetLimits.Admission(3, 1000), 0);
    gate.onHostFound("peer.example", List.of("peer"), 0);
    assertTrue(gate.tryEnter("peer", visitor("peer"), 0));
    assertTrue(gate.tryEnter("a", visitor("a"), 0));
    assertTrue(gate.tryEnter("b", visitor("b"), 0));
    assertEquals(List.of(), ended);

    assertTrue(gate.tryEnter("peer", visitor("peer 2"), 0));
    assertEquals(List.of("a"), ended);
    assertTrue(gate.tryEnter("c", visitor("c"), 0));
    assertEquals(List.of("a", "peer"), ended);
  }

  @Test
  void whoHasLeftMakesNoRoom() {
    AdmissionGate gate = new AdmissionGate(new NetLimits.Admission(1, 1000), 0);
    Runnable never = () -> fail("it is gone");
    assertTrue(gate.tryEnter("a", never, 0));
    gate.leave(never);
    assertTrue(gate.tryEnter("b", () -> {}, 0));
  }

  @Test
  void oneAddressCannotUseUpThePaceOfAllStrangers() {
    AdmissionGate gate = new AdmissionGate(new NetLimits.Admission(1000, 50), 0);
    int entered = 0;
    for (int i = 0; i < 1000; i++) {
      entered += gate.tryEnter("a", visitor("visitor " + i), 0) ? 1 : 0;
    }
    assertEquals(10, entered);
    assertTrue(gate.tryEnter("b", visitor("b"), 0));
  }

  /** A Byzantine validator registers 250 hosts, and all of them connect continuously. */
  @Test
  @Tag("G-4")
  void manyHomesShareOnePaceOfWhichEachHasItsPart() {
    NetLimits.Admission limits = NetLimits.defaults().admission();
    AdmissionGate gate = new AdmissionGate(limits, 0);
    int homes = 250;
    for (int i = 0; i < homes; i++) {
      gate.onHostFound("host " + i, List.of("liar " + i), 0);
    }
    gate.onHostFound("honest.example", List.of("honest"), 0);

    int seconds = 20;
    int entered = 0;
    int honest = 0;
    for (long now = 0; now < seconds * SECOND; now += SECOND / 4000) {
      entered += gate.tryEnter("liar " + now / 250_000 % homes, visitor("liar"), now) ? 1 : 0;
      if (now % (5 * SECOND) == 0) {
        Runnable visit = visitor("honest");
        honest += gate.tryEnter("honest", visit, now) ? 1 : 0;
        gate.leave(visit);
      }
    }

    assertEquals(4, honest);
    assertFalse(ended.contains("honest"));
    assertTrue(entered <= (seconds + 2) * limits.perSecond() + homes, "entered " + entered);
    assertEquals(entered - limits.placesMax(), ended.size());
  }

  @Test
  void onlyWhereAPeerWasLastMetItHasAHome() {
    AdmissionGate gate = new AdmissionGate(new NetLimits.Admission(1000, 1), 0);
    gate.onPeerMet(NetworkFixture.id(0), "old", 0);
    gate.onPeerMet(NetworkFixture.id(0), "new", 0);
    for (int i = 0; i < 2; i++) {
      assertTrue(gate.tryEnter("stranger " + i, visitor("stranger"), 0));
    }

    assertFalse(gate.tryEnter("old", visitor("old"), 0));
    assertTrue(gate.tryEnter("new", visitor("new"), 0));
  }

  private Runnable visitor(String name) {
    return new Runnable() { // Unlike a lambda, this is always a distinct instance.
      @Override
      public void run() {
        ended.add(name);
      }
    };
  }
}
