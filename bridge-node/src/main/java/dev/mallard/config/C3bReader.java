package dev.mallard.config;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.wire.WireLimits;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads the protocol's limits and timeouts from the {@code [c3b]} table. Constraints between the
 * values are checked here, so that errors name the configuration keys.
 */
record C3bReader(TomlFields fields) {
  private static final WireLimits WIRE = WireLimits.defaults();
  private static final int WINDOW_BUNDLES_MAX = C3bParameters.HELD_AHEAD_MAX;
  private static final long WINDOW_BYTES_MIN = 1L << 20;
  private static final long WINDOW_BYTES_MAX = 4L << 30;
  private static final int QUANTUM_MAX = 65_536;
  private static final int MILLIS_MAX = 3_600_000;

  Optional<C3bParameters> read() {
    C3bParameters defaults = C3bParameters.defaults();
    int window =
        integer(ConfigKey.C3B_WINDOW_BUNDLES, WINDOW_BUNDLES_MAX, defaults.windowBundles());
    long bytes =
        fields.number(
            ConfigKey.C3B_WINDOW_BYTES, WINDOW_BYTES_MIN, WINDOW_BYTES_MAX, defaults.windowBytes());
    int phi =
        integer(ConfigKey.C3B_PHI_BITS, WIRE.phiBitsMax(), Math.min(window, defaults.phiBits()));
    int quantum = integer(ConfigKey.C3B_QUANTUM, QUANTUM_MAX, defaults.quantum());
    int tick = integer(ConfigKey.C3B_TICK_MILLIS, 1_000, defaults.tickMillis());
    int initialTimeout =
        integer(
            ConfigKey.C3B_LOSS_TIMEOUT_MILLIS_INITIAL,
            MILLIS_MAX,
            defaults.lossTimeoutMillisInitial());
    int minTimeout =
        integer(ConfigKey.C3B_LOSS_TIMEOUT_MILLIS_MIN, MILLIS_MAX, defaults.lossTimeoutMillisMin());
    int maxTimeout =
        integer(ConfigKey.C3B_LOSS_TIMEOUT_MILLIS_MAX, MILLIS_MAX, defaults.lossTimeoutMillisMax());
    int ack = integer(ConfigKey.C3B_ACK_INTERVAL_MILLIS, 60_000, defaults.ackIntervalMillis());
    int heartbeat = integer(ConfigKey.C3B_HEARTBEAT_MILLIS, MILLIS_MAX, defaults.heartbeatMillis());
    int batch =
        integer(
            ConfigKey.C3B_FETCH_BATCH_BUNDLES,
            WIRE.fetchBundlesMax(),
            Math.min(window, defaults.fetchBatchBundles()));
    checkRelation(
        phi <= window, ConfigKey.C3B_PHI_BITS, "at most", ConfigKey.C3B_WINDOW_BUNDLES, window);
    checkRelation(
        batch <= window,
        ConfigKey.C3B_FETCH_BATCH_BUNDLES,
        "at most",
        ConfigKey.C3B_WINDOW_BUNDLES,
        window);
    checkRelation(
        minTimeout <= initialTimeout,
        ConfigKey.C3B_LOSS_TIMEOUT_MILLIS_INITIAL,
        "at least",
        ConfigKey.C3B_LOSS_TIMEOUT_MILLIS_MIN,
        minTimeout);
    checkRelation(
        initialTimeout <= maxTimeout,
        ConfigKey.C3B_LOSS_TIMEOUT_MILLIS_MAX,
        "at least",
        ConfigKey.C3B_LOSS_TIMEOUT_MILLIS_INITIAL,
        initialTimeout);
    checkRelation(
        ack <= heartbeat,
        ConfigKey.C3B_HEARTBEAT_MILLIS,
        "at least",
        ConfigKey.C3B_ACK_INTERVAL_MILLIS,
        ack);
    return fields.hasErrors()
        ? Optional.empty()
        : Optional.of(
            new C3bParameters(
                window,
                bytes,
                phi,
                quantum,
                tick,
                initialTimeout,
                minTimeout,
                maxTimeout,
                ack,
                heartbeat,
                batch));
  }

  private int integer(String key, int max, int fallback) {
    return fields.integer(key, 1, max, fallback);
  }

  private void checkRelation(boolean holds, String key, String relation, String other, int bound) {
    if (!holds) {

      fields.note(
          key, String.format(Locale.ROOT, "make it %s %s, which is %d", relation, other, bound));
    }
  }
}
