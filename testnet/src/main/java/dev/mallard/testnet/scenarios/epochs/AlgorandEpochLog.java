package dev.mallard.testnet.scenarios.epochs;

import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads epochs from the StakeRegistry and the Inbox of an Algorand chain. */
record AlgorandEpochLog(Side side, BridgeReader reader) implements EpochLog {
  @Override
  public long newest() throws IOException {
    return reader.registryState().orElseThrow().value().epoch();
  }

  @Override
  public long trusted(RsmId source) throws IOException {
    return reader.source(source).orElseThrow().value().epoch();
  }

  @Override
  public Inclusion begun(long epoch) throws IOException {
    return find(
        epoch, event -> event instanceof AppEvent.EpochBegun begun && begun.epoch() == epoch);
  }

  @Override
  public Inclusion adopted(RsmId source, long epoch) throws IOException {
    return find(epoch, new AppEvent.TableAdopted(source, epoch)::equals);
  }

  @Override
  public Map<BridgeAddress, BigInteger> table(long epoch) throws IOException {
    Map<BridgeAddress, BigInteger> stakes = new TreeMap<>();
    StoredTable stored = reader.localTable(side.id(), new Epoch(epoch)).orElseThrow().value();
    for (var member : stored.table().validators()) {
      stakes.put(member.key(), member.stake().units().divide(BigInteger.valueOf(AlgodChain.ALGO)));
    }
    return stakes;
  }

  /** Returns empty, because a validator on Algorand cannot move its bond to another key. */
  @Override
  public Optional<BridgeAddress> successor(BridgeAddress key) {
    return Optional.empty();
  }

  /** Searches from the newest block backwards, because callers ask for recent epochs. */
  private Inclusion find(long epoch, Predicate<AppEvent> isWanted) throws IOException {
    long first = side.applications().orElseThrow().deploymentRound();
    for (long round = reader.algod().status().lastRound(); round >= first; round--) {
      Block block = reader.algod().block(round);
      if (block.transactions().stream()
          .flatMap(entry -> EventDecoder.events(reader.apps(), entry.transaction()).stream())
          .anyMatch(isWanted)) {
        return new Inclusion(block.timestamp().getEpochSecond(), 0);
      }
    }
    throw new IOException(
        "chain " + side.chainId() + " lacks the expected event of epoch " + epoch);
  }

  @Override
  public void close() {}
}
