package dev.mallard.app.cli;

import dev.mallard.evm.audit.StreamCheck;
import dev.mallard.evm.audit.StreamFault;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.guide.Quote.Warning;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Checks both streams of a connection before a command sends tokens over it. Used once. */
final class StreamWarnings {
  /** The last delivery of an idle stream may be many log ranges back. */
  private static final Duration CHAINS_TIMEOUT = Duration.ofSeconds(30);

  private static final String UNCHECKED = "stream-unchecked";

  private final StreamId outgoing;
  private final boolean isDeposit;
  private final List<Warning> warnings = new ArrayList<>();

  private StreamWarnings(StreamId outgoing, boolean isDeposit) {
    this.outgoing = outgoing;
    this.isDeposit = isDeposit;
  }

  /**
   * Returns a warning for each fault that the chains show or the nodes report. Every fault is fatal
   * for a deposit. A return to the origin chain is refused only if a node has halted the outgoing
   * stream: the chains may show a forgery, and a return arrives after the recovery from that.
   *
   * @param isDeposit false if the tokens return to their origin chain
   */
  static List<Warning> read(
      ChainFile source, ChainFile destination, boolean isDeposit, HaltReports halts)
      throws InterruptedIOException {
    StreamWarnings found =
        new StreamWarnings(new StreamId(source.id(), destination.id()), isDeposit);
    long deadline = System.nanoTime() + CHAINS_TIMEOUT.toNanos();
    FutureTask<Optional<StreamFault>> forward = start(source, destination);
    FutureTask<Optional<StreamFault>> reverse = start(destination, source);
    found.await(found.outgoing, forward, deadline);
    found.await(found.outgoing.reverse(), reverse, deadline);
    for (StreamFault halt : halts.faults()) {
      found.add(
          Warning.STREAM_HALTED,
          halt,
          "If only this node is at fault, name others with --node.",
          halt.isReorg() && (isDeposit || halt.stream().equals(found.outgoing)));
    }
    for (String failure : halts.failures()) {
      found.warnings.add(
          new Warning(UNCHECKED, sentence(failure), "Check --node or --config.", false));
    }
    return found.warnings;
  }

  private static FutureTask<Optional<StreamFault>> start(ChainFile from, ChainFile to) {
    FutureTask<Optional<StreamFault>> check = new FutureTask<>(() -> StreamCheck.run(from, to));
    Thread.startVirtualThread(check);
    return check;
  }

  private void await(StreamId stream, FutureTask<Optional<StreamFault>> check, long deadline)
      throws InterruptedIOException {
    try {
      check
          .get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)
          .ifPresent(fault ->
              add("stream-diverged", fault, "`mallard audit` shows the details.", isDeposit));
    } catch (TimeoutException slow) {
      unchecked(stream, "the RPCs took over " + CHAINS_TIMEOUT.toSeconds() + " s");
    } catch (ExecutionException failed) {
      if (!(failed.getCause() instanceof IOException unread)) {
        throw new IllegalStateException(failed.getCause());
      }
      unchecked(stream, String.valueOf(unread.getMessage()));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      check.cancel(true);
    }
  }

  private void add(String code, StreamFault fault, String advice, boolean isFatal) {
    boolean isOutgoing = fault.stream().equals(outgoing);
    String effect =
        isOutgoing ? "The tokens may never arrive. " : "Tokens and refunds may never come back. ";
    warnings.add(new Warning(code, sentence(fault.text()), effect + advice, isFatal));
  }

  private void unchecked(StreamId stream, String why) {
    warnings.add(
        new Warning(
            UNCHECKED,
            sentence("stream " + stream + " was not checked for a reorg or a forgery: " + why),
            "Run `mallard audit` before you send a large amount.",
            false));
  }

  private static String sentence(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1) + ".";
  }
}
