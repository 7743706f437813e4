package dev.mallard.operations.flow.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Printable;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.flow.audit.StreamCheck;
import dev.mallard.operations.flow.guide.SharedRead;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Compares the entries that an Inbox has executed with those that their source has sent. If they
 * differ, that Inbox's outcomes and payouts may belong to forged entries.
 */
public record ForgeryCheck(Chains chains, List<ChainDescriptor> files) {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration ONCE = Duration.ofNanos(Long.MAX_VALUE);

  public ForgeryCheck {
    files = List.copyOf(files);
  }

  /**
   * A reason to suspect that a stream's Inbox has executed forged entries. A user can go on despite
   * it by passing its {@code code} to {@code --accept}.
   */
  public record Doubt(StreamId stream, QuoteCode code, String text) {
    public String refusal() {
      return text + ". To go on and risk paying forgers, add --accept " + code.id();
    }

    public boolean hidesOutcomeOf(MessageId id) {
      return code == QuoteCode.STREAM_DIVERGED && stream.equals(id.stream());
    }
  }

  /** Fails if what the destination shows of a message may be the outcome of a forged copy. */
  public static void requireKnownOutcome(MessageId id, List<Doubt> doubts) throws IOException {
    if (doubts.stream().anyMatch(doubt -> doubt.hidesOutcomeOf(id))) {
      throw new IOException(
          "the outcome of " + id + " is unknown, because its stream has diverged");
    }
  }

  /**
   * Fails if a new rate limit would let more be paid out than the present limit, while the stream
   * that it limits may have forged entries. The user can accept that risk.
   *
   * @param isAccepted tells by its code whether the user accepts a risk
   */
  public void requireSafeLimit(
      Deployment chain, BridgeAddress token, RsmId from, Rate rate, Predicate<String> isAccepted)
      throws IOException {
    if (chain.tokenBridge().limit(token, from).filter(rate::loosens).isPresent()) {
      requireSafeLoosening(new StreamId(from, chain.id()), isAccepted);
    }
  }

  /**
   * Fails if a stream may have forged entries, unless the user accepts that risk. It is called
   * before a limit on the stream's payouts is raised.
   */
  public void requireSafeLoosening(StreamId stream, Predicate<String> isAccepted)
      throws IOException {
    Optional<Doubt> doubt = of(stream).filter(one -> !isAccepted.test(one.code().id()));
    if (doubt.isPresent()) {
      throw new IOException("nothing was changed, because " + doubt.get().refusal());
    }
  }

  public Optional<Doubt> of(StreamId stream) throws InterruptedIOException {
    return of(List.of(stream)).stream().findFirst();
  }

  /** Checks both streams between a message's chains, if their files are known. */
  public List<Doubt> about(MessageId id) throws InterruptedIOException {
    StreamId stream = id.stream();
    boolean isKnown =
        ChainDescriptor.find(files, stream.source()).isPresent()
            && ChainDescriptor.find(files, stream.destination()).isPresent();
    return isKnown ? of(List.of(stream, stream.reverse())) : List.of();
  }

  /** Checks all streams between the known chains. */
  public List<Doubt> all() throws InterruptedIOException {
    List<StreamId> streams = new ArrayList<>();
    for (ChainDescriptor from : files) {
      for (ChainDescriptor to : files) {
        if (!from.id().equals(to.id())) {
          streams.add(new StreamId(from.id(), to.id()));
        }
      }
    }
    return of(streams);
  }

  private List<Doubt> of(List<StreamId> streams) throws InterruptedIOException {
    Map<StreamId, SharedRead<Optional<StreamFault>>> reads = new LinkedHashMap<>();
    for (StreamId stream : streams) {
      reads.put(
          stream, new SharedRead<>(() -> read(stream), ONCE, Duration.ZERO, System::nanoTime));
    }
    reads.values().forEach(SharedRead::start);
    List<Doubt> doubts = new ArrayList<>();
    reads.forEach((stream, read) -> {
      try {
        read.await(read.start(), TIMEOUT)
            .ifPresent(
                fault -> doubts.add(new Doubt(stream, QuoteCode.STREAM_DIVERGED, fault.text())));
      } catch (IOException unread) {
        String why = Printable.of(String.valueOf(unread.getMessage()));
        String text = "stream " + stream + " was not checked for forged entries: " + why;
        doubts.add(new Doubt(stream, QuoteCode.STREAM_UNCHECKED, text));
      }
      read.cancel();
    });
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("interrupted");
    }
    return doubts;
  }

  private Optional<StreamFault> read(StreamId stream) throws IOException {
    return new StreamCheck(open(stream.source()), open(stream.destination())).compareEntries();
  }

  private Deployment open(RsmId id) throws IOException {
    return chains.open(
        ChainDescriptor.find(files, id)
            .orElseThrow(() -> new IOException("give the file of chain " + id + " with --chain")));
  }
}
