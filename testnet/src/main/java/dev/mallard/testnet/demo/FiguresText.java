package dev.mallard.testnet.demo;

import dev.mallard.client.NodeFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the live counters of the running demo for the progress view. */
record FiguresText(TransferBook book, NodeWatch watch) {

  /** Returns the summary line, followed by one line for each stream. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(summary());
    for (String stream : watch.streams()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%s  built %d, certified %d, crossed %d, quacked %d, executed %d%s",
              stream,
              watch.furthest(stream, NodeFigures.Source::built),
              watch.furthest(stream, NodeFigures.Source::certified),
              watch.counts(stream).crossings(),
              watch.furthest(stream, NodeFigures.Source::quacked),
              watch.executed(stream),
              resends(stream)));
    }
    return lines;
  }

  /** Returns one line with the transfer counts and the number of reachable nodes. */
  String summary() {
    return String.format(
        Locale.ROOT,
        "transfers sent %d, executed %d, refunded %d; nodes %d/%d",
        book.transfers().size(),
        book.count(TransferState.EXECUTED),
        book.count(TransferState.REFUNDED),
        watch.nodes().stream().filter(NodeWatch.Watched::answers).count(),
        watch.nodes().size());
  }

  private String resends(String stream) {
    long resends = watch.counts(stream).resends();
    return resends == 0 ? "" : ", resends " + resends;
  }
}
