package dev.mallard.watch;

import dev.mallard.bridge.family.Chains;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The checks of one connection, which a caller polls. */
record BridgeWatch(List<StreamWatch> streams, AuditWatch audit) {
  /** Continues from the store, without a request. The stream from the first chain comes first. */
  static BridgeWatch open(
      WatchContext context, Chains chains, WatchedEndpoints first, WatchedEndpoints second)
      throws IOException {
    Path folder = context.store().folder();
    StreamWatch toSecond = new StreamWatch(context, first.streamTo(second, chains, folder));
    StreamWatch toFirst = new StreamWatch(context, second.streamTo(first, chains, folder));
    AuditPairs audits =
        new AuditPairs(
            first.audited(context, chains, toFirst::isDestinationAdvancing),
            second.audited(context, chains, toSecond::isDestinationAdvancing));
    return new BridgeWatch(List.of(toSecond, toFirst), new AuditWatch(context, audits));
  }
}
