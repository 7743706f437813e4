package dev.mallard.testnet.demo;

import dev.mallard.app.client.NodeFigures;
import dev.mallard.testnet.demo.monitor.NodeMonitor;
import dev.mallard.testnet.demo.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the live counters of the running demo for the progress view. */
record ProgressFigures(Workload workload, NodeMonitor monitor) {

  /** Returns the summary line, followed by one line for each stream. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(summary());
    for (String stream : monitor.streams()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%s  built %d, certified %d, crossed %d, quacked %d, executed %d%s",
              stream,
              monitor.highest(stream, NodeFigures.Source::built),
              monitor.highest(stream, NodeFigures.Source::certified),
              monitor.counts(stream).crossings(),
              monitor.highest(stream, NodeFigures.Source::quacked),
              monitor.executed(stream),
              resends(stream)));
    }
    return lines;
  }

  /** Returns one line with the workload's counts and the number of reachable nodes. */
  String summary() {
    return String.format(
        Locale.ROOT,
        "%s; nodes %d/%d",
        workload.summary(),
        monitor.nodes().stream().filter(NodeMonitor.MonitoredNode::isReachable).count(),
        monitor.nodes().size());
  }

  private String resends(String stream) {
    long resends = monitor.counts(stream).resends();
    return resends == 0 ? "" : ", resends " + resends;
  }
}
