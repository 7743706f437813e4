package dev.mallard.node.index.entries;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.node.index.EntrySource;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.stream.DeliveryLog;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.PastBundles;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Supplies the missing entries of a replica's two streams. See {@link StreamEntries}. */
public final class MissingEntries implements EntrySource {
  private final BridgeReplica replica;
  private final StreamEntries outgoing;
  private final StreamEntries incoming;

  /**
   * Creates the source, without a request.
   *
   * @param local supplies the local chain, with clients that relaying does not use; empty for a
   *     ledger
   */
  public MissingEntries(
      BridgeReplica replica, MessageIndex index, Optional<Supplier<WatchedChain>> local) {
    this.replica = replica;
    StreamId in = replica.destination().stream();
    this.outgoing =
        new StreamEntries(
            replica.pastBundles(in.reverse()), this::outboxHead, Optional::empty, index);
    this.incoming =
        new StreamEntries(
            replica.pastBundles(in), _ -> inboxHead(), () -> local.flatMap(this::newWalk), index);
  }

  @Override
  public Result fill(Missing missing, long nowMillis) throws IOException {
    if (missing.stream().equals(replica.source().stream())) {
      return outgoing.fill(missing, nowMillis);
    }
    // After a rewind, the Inbox state against which entries are verified may be forged. Do nothing,
    // because the node is about to replace this replica.
    return replica.destination().inbox().isRewound()
        ? Result.WORKING
        : incoming.fill(missing, nowMillis);
  }

  private Optional<PastBundles.Anchor> outboxHead(Missing missing) throws IOException {
    SourceStatus status = replica.source().status();
    return status.count() == missing.count()
        ? Optional.of(new PastBundles.Anchor(status.built(), missing.count(), missing.acc()))
        : replica.pastBundles(missing.stream()).attested(status.built());
  }

  private Optional<PastBundles.Anchor> inboxHead() {
    DestinationStatus status = replica.destination().status();
    // Wait until the stream holds all bundles that the Inbox has accepted. The stream itself
    // fetches those that are not executed yet ([AVM-3]), and the backfill must not consume the
    // peers' responses to those requests.
    return replica
        .destination()
        .inbox()
        .finalized()
        .filter(inbox -> inbox.sequence() <= Math.max(status.held(), status.executedFinal()))
        .map(inbox -> new PastBundles.Anchor(inbox.sequence(), inbox.count(), inbox.acc()));
  }

  private Optional<DeliveryWalk> newWalk(Supplier<WatchedChain> chain) {
    StreamId stream = replica.destination().stream();
    return replica
        .destination()
        .inbox()
        .finalized()
        .map(inbox -> new DeliveryWalk(stream, new AnyEndpoint(chain, stream.source()), inbox));
  }

  /**
   * Reads each range of delivery logs, and each transaction, from the first RPC endpoint that has
   * it.
   */
  private record AnyEndpoint(Supplier<WatchedChain> chain, RsmId source) implements DeliveryLog {
    @Override
    public Page endingAt(long block) throws IOException {
      return chain.get().read(endpoint -> logOf(endpoint).endingAt(block));
    }

    @Override
    public Contents contents(Logged delivery) throws IOException {
      return chain.get().read(endpoint -> logOf(endpoint).contents(delivery));
    }

    private DeliveryLog logOf(Deployment endpoint) throws IOException {
      return endpoint
          .history()
          .deliveries(source)
          .orElseThrow(() ->
              new ChainUnavailableException(
                  FailureKind.HISTORY_LOST, endpoint.label() + " does not store incoming entries"));
    }
  }
}
