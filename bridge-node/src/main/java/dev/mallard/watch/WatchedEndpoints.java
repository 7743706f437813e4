package dev.mallard.watch;

import dev.mallard.bridge.family.Chains;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watch.evidence.DataFolder;
import dev.mallard.watch.view.ChainView;
import dev.mallard.watch.view.RpcView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * One chain to watch.
 *
 * @param files the chain's file, once for each RPC endpoint
 * @param guardian the key with which to pause this chain
 */
public record WatchedEndpoints(List<ChainDescriptor> files, Optional<AccountKey> guardian) {
  public WatchedEndpoints {
    files = List.copyOf(files);
  }

  RsmId id() {
    return files.getFirst().id();
  }

  String label() {
    return files.getFirst().label();
  }

  /** Identifies the deployment. */
  String inbox() {
    return DataFolder.inboxOf(files.getFirst());
  }

  /** Returns the stream from this chain to another. */
  WatchedStream streamTo(WatchedEndpoints destination, Chains chains, WatchContext context) {
    Path records =
        context
            .store()
            .folder()
            .resolve(context.scope().qualify("transactions-" + destination.id()));
    return new WatchedStream(
        new StreamId(id(), destination.id()),
        views(chains, destination.id()),
        destination.views(chains, id()),
        destination.guardian.map(key -> new KeyGuardian(key, destination.files, id(), records)),
        Stream.of(this, destination)
            .allMatch(one -> one.files.getFirst().family().equals(ChainDescriptor.DEFAULT_FAMILY)));
  }

  List<AuditedEndpoint> audited(WatchContext context, Chains chains, BooleanSupplier isAdvancing)
      throws IOException {
    List<AuditedEndpoint> endpoints = new ArrayList<>();
    for (ChainDescriptor file : files) {
      endpoints.add(
          new AuditedEndpoint(
              context, chains, file, "audit-" + id() + "-" + (endpoints.size() + 1), isAdvancing));
    }
    return endpoints;
  }

  private List<ChainView> views(Chains chains, RsmId remote) {
    return files.stream().<ChainView>map(file -> new RpcView(chains, file, remote)).toList();
  }
}
