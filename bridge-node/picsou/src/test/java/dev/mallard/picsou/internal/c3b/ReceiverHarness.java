package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.FakeStream;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A test harness for one {@code StreamReceiver}. The test controls the clock, and plays the roles
 * of verifier and disk.
 */
final class ReceiverHarness {
  final C3bParameters parameters;
  final EpochTables sources;
  final EpochTables destinations;
  final StreamReceiver receiver;
  final FakeStream stream = new FakeStream(400);
  private final List<Effect> effects = new ArrayList<>();
  private long now = 5_000;

  ReceiverHarness(
      C3bParameters parameters,
      StakeTable source,
      StakeTable destination,
      long executed,
      List<Long> held) {
    this.parameters = parameters;
    List<BundleHeader> headers = held.stream().map(k -> stream.get(k).header()).toList();
    this.sources = new EpochTables(source);
    this.destinations = new EpochTables(destination);
    this.receiver =
        new StreamReceiver(
            FakeStream.ID,
            parameters,
            destination.replica(0),
            sources,
            destinations,
            executed,
            stream.entries(executed),
            headers);
  }

  void step(Input.Receiver input) {
    receiver.step(now, input, effects::add);
  }

  void offer(ReplicaId peer, long sequence) {
    step(new Input.BundleOffered(peer, FakeStream.offered(stream.get(sequence))));
  }

  /** Offers, verifies and journals the bundles {@code from} to {@code to}, inclusive. */
  void deliver(ReplicaId peer, long from, long to) {
    List<CertifiedBundle> bundles = LongStream.rangeClosed(from, to).mapToObj(stream::get).toList();
    for (CertifiedBundle bundle : bundles) {
      offer(peer, bundle.sequence());
      step(new Input.BundleVerified(peer, bundle));
    }
    step(new Input.BundlesJournaled(bundles));
  }

  void announce(int replica, long top, long quacked) {
    step(new Input.Announced(sources.newest().replica(replica), top, quacked));
  }

  void execute(long sequence) {
    step(new Input.InboxFinalized(sequence, stream.entries(sequence)));
  }

  void advance(long millis) {
    for (long end = now + millis; now < end; ) {
      now = Math.min(end, now + parameters.tickMillis());
      step(new Input.Tick());
    }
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
