package dev.mallard.node.outcome;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.History;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.operations.flow.audit.StreamCheck;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a stream's two chains, with clients that nothing else uses. Not thread-safe. */
public final class StreamChains implements OutcomeWatch.Chains {
  private final WatchedChain source;
  private final WatchedChain destination;
  private final Optional<BridgeAddress> gateway;

  /**
   * The comparison of Outbox and Inbox for each pair of RPC endpoints. It is reused, so that it
   * reads only new entries.
   */
  private final Map<List<Deployment>, StreamCheck> checks = new HashMap<>();

  /**
   * Creates the reader without sending a request.
   *
   * @param gateway the ERC-7786 gateway that the destination's chain file names
   */
  public StreamChains(
      WatchedChain source, WatchedChain destination, Optional<BridgeAddress> gateway) {
    this.source = source;
    this.destination = destination;
    this.gateway = gateway;
  }

  @Override
  public Optional<BridgeAddress> gateway() {
    return gateway;
  }

  @Override
  public boolean canCompare() {
    return source.hasEndpoints() && destination.hasEndpoints();
  }

  /**
   * Compares the Inbox with the Outbox, and tries pairs of RPC endpoints until one confirms entry
   * {@code index}. The result of a pair that lags or disagrees is returned only if none does.
   */
  @Override
  public StreamProgress compare(long index) throws IOException {
    List<StreamProgress> unconfirmed = new ArrayList<>();
    try {
      return destination.read(to ->
          source.read(from -> {
            StreamProgress ends =
                checks
                    .computeIfAbsent(List.of(from, to), _ -> new StreamCheck(from, to))
                    .progress();
            if (ends.isGenuine() && ends.executed() >= index) {
              return ends;
            }
            unconfirmed.add(ends);
            throw new IOException("entry " + index + " is not confirmed");
          }));
    } catch (IOException failure) {
      return unconfirmed.stream()
          .max(
              Comparator.comparingLong(StreamProgress::executed)
                  .thenComparingLong(StreamProgress::sent))
          .orElseThrow(() -> failure);
    }
  }

  @Override
  public History.GatewayResult gatewayResult(MessageId id, Hash32 deliveredIn) throws IOException {
    return destination.read(to ->
        to.history()
            .gatewayResult(id, gateway.orElseThrow(), deliveredIn)
            .orElseThrow(() -> new IOException("the RPC lacks the gateway's log of " + id)));
  }
}
