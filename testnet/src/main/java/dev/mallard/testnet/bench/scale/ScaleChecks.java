package dev.mallard.testnet.bench.scale;

import dev.mallard.picsou.internal.net.connection.PeerTraffic;
import java.util.ArrayList;
import java.util.List;

/** The limits that a run of the scale benchmark must meet. */
final class ScaleChecks {
  private static final int IDLE_MIB_MAX = 250;
  private static final int PEAK_MIB_MAX = 512;

  private ScaleChecks() {}

  /** Evaluates all checks. Memory is checked only if the operating system reports it. */
  static List<ScaleReport.Check> of(ScaleReport.IsolatedNode alone, PeerTraffic all) {
    List<ScaleReport.Check> checks = new ArrayList<>();
    if (alone.peakMiB() >= 0) {
      checks.add(atMost("idle memory of the isolated node, MiB", alone.idleMiB(), IDLE_MIB_MAX));
      checks.add(atMost("peak memory of the isolated node, MiB", alone.peakMiB(), PEAK_MIB_MAX));
    }
    checks.add(atMost("reads paused by a rate limit, all nodes", all.throttled(), 0));
    checks.add(atMost("peers banned, all nodes", all.bans(), 0));
    checks.add(atMost("handshakes refused by the isolated node", alone.traffic().refused(), 0));
    return checks;
  }

  private static ScaleReport.Check atMost(String what, long value, long limit) {
    return new ScaleReport.Check(what + ": " + value + ", limit " + limit, value <= limit);
  }
}
