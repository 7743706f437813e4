package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Action;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.evidence.DemoEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Asset;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.TransferResult;
import dev.mallard.testnet.scenarios.demo.evidence.TransferState;
import dev.mallard.testnet.scenarios.demo.monitor.NodeMonitor;
import dev.mallard.testnet.scenarios.demo.monitor.StageTimes;
import dev.mallard.testnet.scenarios.demo.report.DemoReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The demo's token transfers between EVM chains. */
public final class TransferWorkload implements Workload {
  private final LocalNetwork network;
  private final TokenBridgeClient bridge;
  private final List<TransferOrder> orders;
  private final TransferTracker tracker;
  private final TransferDispatcher dispatcher;
  private int sent;

  /** Creates the workload from orders that are sorted by phase. */
  public TransferWorkload(LocalNetwork network, List<TransferOrder> orders) throws IOException {
    this.network = network;
    this.bridge = TokenBridgeClient.open(network.state());
    this.orders = List.copyOf(orders);
    this.tracker = new TransferTracker(bridge);
    this.dispatcher = new TransferDispatcher(bridge, tracker, bridge::stream);
  }

  @Override
  public String noun() {
    return "transfers";
  }

  @Override
  public String settledStates() {
    return "executed or refunded";
  }

  @Override
  public int begin(Phase phase) throws IOException {
    if (phase == Phase.FAULT_FREE) {
      bridge.approve(List.of(Asset.TOKEN));
    } else if (phase == Phase.NODES_DOWN) {
      bridge.approve(List.of(Asset.WRAPPED_NATIVE, Asset.WRAPPED_TOKEN));
    }
    return (int) orders.stream().filter(order -> order.phase() == phase).count();
  }

  @Override
  public void send(int count, Duration period, Action between) throws IOException {
    dispatcher.spread(orders.subList(sent, sent + count), period, between);
    sent += count;
  }

  @Override
  public void refresh() throws IOException {
    tracker.refresh();
    bridge.cacheRevertReasons();
  }

  @Override
  public boolean isSettled() {
    return !tracker.transfers().isEmpty() && tracker.isSettled();
  }

  @Override
  public boolean isDrained() throws IOException {
    for (StreamId stream : bridge.streams()) {
      if (bridge.sent(stream).size() != bridge.executions(stream).size()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String summary() {
    return String.format(
        Locale.ROOT,
        "transfers sent %d, executed %d, refunded %d",
        tracker.transfers().size(),
        tracker.count(TransferState.EXECUTED),
        tracker.count(TransferState.REFUNDED));
  }

  @Override
  public Report report(ScriptEvidence script) throws IOException {
    tracker.refresh();
    StageTimes times = StageTimes.read(network, new NodeMonitor(network));
    List<TransferResult> settled =
        tracker.transfers().stream()
            .map(transfer ->
                new TransferResult(transfer, tracker.state(transfer), times.of(transfer)))
            .toList();
    List<StreamEvidence> streams = new ArrayList<>();
    for (StreamId stream : bridge.streams()) {
      streams.add(
          new StreamEvidence(
              stream, bridge.sent(stream), bridge.deliveries(stream), bridge.executions(stream)));
    }

    return DemoReport.of(new DemoEvidence(settled, streams, bridge.supplies(), script));
  }

  @Override
  public void close() {
    bridge.close();
  }
}
