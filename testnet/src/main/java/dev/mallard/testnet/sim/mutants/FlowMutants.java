package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.c3b.StreamSender;
import dev.mallard.picsou.internal.c3b.base.FlowLimits;
import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.List;
import java.util.Map;

/** Mutants (deliberate bugs) of congestion control. */
final class FlowMutants {
  private FlowMutants() {}

  static List<NamedMutant> all() {
    return List.of(
        new NamedMutant(
            "no-slow-start",
            "the congestion window starts at its maximum",
            limits(Map.of("windowInitial", Integer.MAX_VALUE))),
        new NamedMutant(
            "window-without-floor",
            "the congestion window can shrink to one bundle",
            limits(Map.of("windowMin", 1, "windowPerReceiver", 0))),
        new NamedMutant(
            "window-never-probes",
            "a full congestion window admits nothing while it waits for a quack",
            limits(Map.of("probeMillis", Long.MAX_VALUE))),
        new NamedMutant(
            "delay-is-loss",
            "bundles that wait in a queue are resent",
            limits(Map.of("queuedMillisMax", 0L))),
        new NamedMutant(
            "queued-without-limit",
            "a trickle of deliveries postpones a resend indefinitely",
            limits(Map.of("queuedMillisMax", Long.MAX_VALUE))));
  }

  private static Mutant limits(Map<String, Object> changes) {
    return Replacing.sender((values, quacked) ->
        new StreamSender(
            values.outgoing(),
            values.c3b(),
            values.topology().self(),
            values.topology().locals(),
            values.topology().remotes(),
            (source, destination) ->
                new TransmissionSchedule(source, destination, values.c3b().quantum()),
            Altered.of(FlowLimits.of(values.c3b()), changes),
            quacked));
  }
}
