package dev.mallard.node.outcome;

import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.History;
import dev.mallard.bridge.family.Snapshot;
import dev.mallard.bridge.flow.audit.StreamCheck;
import dev.mallard.bridge.flow.node.WatchedChain;
import dev.mallard.chain.MessageId;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reads a stream's two chains, with clients that nothing else uses. Serves one thread. */
public final class StreamChains implements OutcomeWatch.Chains {
  private final WatchedChain source;
  private final WatchedChain destination;
  private final Optional<BridgeAddress> gateway;

  /** Each pair of endpoints keeps its check, which then reads only new entries. */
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

  /** An endpoint that lags or disagrees counts only if no other one confirms the entries. */
  @Override
  public OutcomeWatch.Comparison compare(long wanted) throws IOException {
    AtomicBoolean isBehind = new AtomicBoolean();
    AtomicBoolean hasDiverged = new AtomicBoolean();
    try {
      return destination.read(to -> {
        long accepted = to.pin(source.id(), Snapshot.Scope.STREAMS).streams().accepted().last();
        if (accepted < wanted) {
          isBehind.set(true);
          throw new IOException("the destination's RPC lacks entry " + wanted);
        }
        return source.read(from -> {
          requireSameEntries(from, to, hasDiverged);
          return new OutcomeWatch.Comparison(accepted, false);
        });
      });
    } catch (IOException unconfirmed) {
      if (hasDiverged.get() || isBehind.get()) {
        return new OutcomeWatch.Comparison(0, hasDiverged.get());
      }
      throw unconfirmed;
    }
  }

  private void requireSameEntries(Deployment from, Deployment to, AtomicBoolean hasDiverged)
      throws IOException {
    StreamCheck check = checks.computeIfAbsent(List.of(from, to), _ -> new StreamCheck(from, to));
    if (check.compareEntries().isPresent()) {
      hasDiverged.set(true);
      throw new IOException("the stream's ends disagree");
    }
  }

  @Override
  public History.GatewayResult gatewayResult(MessageId id, Hash32 deliveredIn) throws IOException {
    return destination.read(
        to -> to.history().gatewayResult(id, gateway.orElseThrow(), deliveredIn));
  }
}
