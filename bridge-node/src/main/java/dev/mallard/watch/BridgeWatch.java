package dev.mallard.watch;

import dev.mallard.family.Chains;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The checks of one connection, which a caller polls. */
record BridgeWatch(List<StreamWatch> streams, AuditWatch audit) {
  /** Continues from the store, without a request. The stream from the first chain comes first. */
  static BridgeWatch open(
      WatchContext context, Chains chains, WatchedEndpoints first, WatchedEndpoints second)
      throws IOException {
    AuditPairs audits =
        new AuditPairs(first.audited(context, chains), second.audited(context, chains));
    Path folder = context.store().folder();
    return new BridgeWatch(
        List.of(
            new StreamWatch(context, first.streamTo(second, chains, folder)),
            new StreamWatch(context, second.streamTo(first, chains, folder))),
        new AuditWatch(context, audits));
  }
}
