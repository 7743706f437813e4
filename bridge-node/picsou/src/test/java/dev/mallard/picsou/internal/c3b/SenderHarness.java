package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.FakeStream;
import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.StakeTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A test harness for one {@code StreamSender}, which lets the test control the clock and records
 * the emitted effects.
 */
final class SenderHarness {
  final C3bParameters parameters;
  final TransmissionSchedule schedule;
  final EpochTables sources;
  final EpochTables destinations;
  final StreamSender sender;
  final FakeStream stream = new FakeStream(1_001);
  private final List<Effect> effects = new ArrayList<>();
  private long now = 5_000;

  SenderHarness(
      C3bParameters parameters, int self, StakeTable source, StakeTable destination, long quacked) {
    this.parameters = parameters;
    this.schedule = new TransmissionSchedule(source, destination, parameters.quantum());
    this.sources = new EpochTables(source);
    this.destinations = new EpochTables(destination);
    this.sender =
        new StreamSender(
            FakeStream.ID, parameters, source.replica(self), sources, destinations, quacked);
  }

  SenderHarness started() {
    step(new Input.Tick());
    return this;
  }

  void step(Input.Sender input) {
    sender.step(now, input, effects::add);
  }

  void certify(long from, long to) {
    LongStream.rangeClosed(from, to).forEach(k -> step(new Input.BundleCertified(stream.get(k))));
  }

  void ack(int replica, long cumulative, PhiList phi) {
    ack(replica, cumulative, phi, LastCrossing.NONE);
  }

  void ack(int replica, long cumulative, PhiList phi, LastCrossing crossing) {
    step(
        new Input.AckArrived(
            destinations.newest().replica(replica),
            cumulative,
            phi,
            crossing,
            FakeStream.ack(replica, cumulative)));
  }

  /**
   * Sends an ack whose phi-list shows all {@code length} bundles after {@code cumulative} as
   * missing.
   */
  void missing(int replica, long cumulative, int length) {
    ack(replica, cumulative, PhiList.of(new long[length / Long.SIZE + 1], length));
  }

  /** Advances the clock, with a tick at every tick interval. */
  void advance(long millis) {
    for (long end = now + millis; now < end; ) {
      now = Math.min(end, now + parameters.tickMillis());
      step(new Input.Tick());
    }
  }

  /** Advances the clock without ticks, as if the process had been paused. */
  void pause(long millis) {
    now += millis;
  }

  /** Removes and returns the recorded effects of the given type. */
  <E extends Effect> List<E> take(Class<E> kind) {
    List<E> found = effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    effects.removeIf(kind::isInstance);
    return found;
  }

  void clearEffects() {
    effects.clear();
  }
}
