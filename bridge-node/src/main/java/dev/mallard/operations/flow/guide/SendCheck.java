package dev.mallard.operations.flow.guide;

import static dev.mallard.operations.family.chain.ChainNames.chainTitle;

import dev.mallard.chain.Printable;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.MismatchException;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The check before anything is sent over one bridge, for commands and for a node's quotes.
 *
 * <p>A transfer is refused if a finding shows that the holder could lose its tokens. A deposit,
 * which takes tokens away from their origin chain, is also refused if anything about it cannot be
 * verified. A return to the origin chain is refused only for a known problem, and the user can
 * override each such refusal. Thread-safe.
 */
public final class SendCheck implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SendCheck.class);

  /** How long a command waits for the shared reads, which may take many log queries. */
  private static final Duration COMMAND_WAIT = Duration.ofSeconds(30);

  /**
   * How long a node waits for a read whose result can refuse a transfer. Confirming that an Inbox
   * and its Outbox disagree takes five seconds.
   */
  private static final Duration NODE_WAIT = Duration.ofSeconds(7);

  /**
   * The time without a new block on the destination after which deposits are refused. A shorter
   * time counts as an outage, which only delays a transfer.
   */
  private static final Duration STALL_MAX = Duration.ofHours(2);

  private final List<? extends ChainDescriptor> files;
  private final IoFunction<ChainDescriptor, Deployment> opener;
  private final boolean isCommand;
  private final Map<StreamId, QuoteReads> readsByStream = new ConcurrentHashMap<>();

  /**
   * Creates the check without sending a request.
   *
   * @param access for third parties, the findings quote no RPC's errors, and a fault that an RPC
   *     shows in a stream refuses no return to the origin chain, because the holder has not chosen
   *     that RPC
   */
  public SendCheck(
      List<? extends ChainDescriptor> files,
      IoFunction<ChainDescriptor, Deployment> opener,
      Access access) {
    this.files = List.copyOf(files);
    this.opener = opener;
    this.isCommand = access == Access.COMMAND;
  }

  /**
   * Returns a transfer's quote with all findings.
   *
   * @param mayBuyGas whether the caller may buy gas for the recipient. If so, and it is unknown
   *     whether the recipient needs gas, the quote reports that the destination could not be
   *     checked
   * @throws IOException if the source cannot be read, or an RPC serves other contracts
   */
  public Quote transfer(TransferRequest request, boolean mayBuyGas) throws IOException {
    return transfer(request, mayBuyGas, /* isRepeat= */ false);
  }

  private Quote transfer(TransferRequest request, boolean mayBuyGas, boolean isRepeat)
      throws IOException {
    Deployment source = open(request.from());
    Quote quote;
    Findings findings = null;
    try {
      Deployment destination = open(request.to());
      findings = new Findings(source, destination);
      quote = TransferQuote.read(request, source, destination, this::find, mayBuyGas);
    } catch (MismatchException unusable) {
      throw unusable; // Only an outage excuses the destination's checks.
    } catch (IOException failure) {
      quote = withoutDestination(request, source, failure);
      if (quote.isDeposit() || findings == null || !findings.hasReachedDestination()) {
        return quote;
      }
      if (!isRepeat) {
        // Both chains respond, so the failed read may have been the source's.
        return transfer(request, mayBuyGas, /* isRepeat= */ true);
      }
    }
    if (quote.transfer().isEmpty()) {
      return quote; // The token cannot cross.
    }
    return quote.isDeposit() ? findings.ofDeposit(quote, request) : findings.ofReturn(quote);
  }

  private Quote withoutDestination(TransferRequest request, Deployment source, IOException failure)
      throws IOException {
    Quote quote = TransferQuote.readSource(request, source, file(request.to()));
    String text = chainTitle(request.to()) + " could not be checked" + reason(failure);
    QuoteCode code = QuoteCode.DESTINATION_UNCHECKED;
    return quote.isDeposit()
        ? quote.plus(code.error(text, "Deposit once it can be reached."))
        : quote
            .plus(
                code.warning(
                    text,
                    "A failed payout is refunded, but tokens that are paid to a contract there may be lost."))
            .withOverrides();
  }

  /**
   * Returns the quote for buying the destination's native token from a gas pool. A holder may need
   * that gas to get a refund, so the purchase is checked as leniently as a return to the origin
   * chain.
   */
  public Quote purchase(QuoteRequest.OfPurchase request) throws IOException {
    Deployment source = open(request.from());
    Deployment destination = open(request.to());
    Findings findings = new Findings(source, destination);
    Quote quote =
        GasQuote.read(source, destination, request.amount(), request.recipient()).toQuote();
    if (quote.gas().isEmpty()) {
      return quote;
    }
    List<Finding> warnings =
        new ArrayList<>(
            TrustWarnings.of(
                source.inbox().trust(destination.id()),
                Optional.of(destination.inbox().trust(source.id())),
                /* isDeposit= */ false));
    StreamWarning stream = new StreamWarning(request.stream());
    if (request.recipient().isPresent()) {
      BridgeAddress recipient = request.recipient().get();
      if (destination.file().hasContract(recipient)) {
        warnings.add(stream.bridgeContract(recipient.toHex()));
      } else if (source.isContract(recipient) && !destination.isContract(recipient)) {
        warnings.add(stream.onlyOnSource(recipient.toHex()));
      }
    }
    return findings.ofReturn(quote.withWarnings(warnings));
  }

  /** Returns the quote of a message, which carries no tokens. */
  Quote message(QuoteRequest.OfMessage request) throws IOException {
    Deployment source = open(request.from());
    Deployment destination = open(request.to());
    OverdueSearch overdue = reads(source, destination).overdue;
    var search = overdue.searches().start();
    Quote quote =
        source
            .outbox()
            .quote(request, destination.file())
            .withWarnings(destination.inbox().checkDelivery(request, source.file()));
    return overdue.await(search, OverdueSearch.WAIT).map(quote::plus).orElse(quote);
  }

  /** Returns the present age of the overdue message that a recent quote has found, or 0. */
  long overdueSeconds(StreamId stream) {
    QuoteReads reads = readsByStream.get(stream);
    return reads == null ? 0 : reads.overdue.ageSeconds();
  }

  /**
   * The findings of one quote that come from the reads which all quotes share. These reads run
   * while the quote's own terms are read.
   */
  private final class Findings {
    private final StreamId stream;
    private final QuoteReads outgoing;
    private final SharedRead.Run<Optional<Finding>> overdue;
    private final SharedRead.Run<Duration> stall;
    private final List<Comparison> comparisons;
    private final List<Finding> found = new ArrayList<>();

    private record Comparison(
        StreamId stream,
        QuoteReads reads,
        SharedRead.Run<Optional<StreamFault>> entries,
        SharedRead.Run<Optional<StreamFault>> blocks) {
      Comparison(StreamId stream, QuoteReads reads) {
        this(stream, reads, reads.entries.start(), reads.blocks.start());
      }
    }

    Findings(Deployment source, Deployment destination) {
      stream = new StreamId(source.id(), destination.id());
      outgoing = reads(source, destination);
      overdue = outgoing.overdue.searches().start();
      stall = outgoing.stall.start();
      comparisons =
          List.of(
              new Comparison(stream, outgoing),
              new Comparison(stream.reverse(), reads(destination, source)));
    }

    boolean hasReachedDestination() {
      try {
        Duration _ = outgoing.stall.await(stall, waitFor(/* isDecisive= */ false));
        return true;
      } catch (IOException unreachable) {
        return false;
      }
    }

    Quote ofReturn(Quote quote) {
      checkStreams(/* isDeposit= */ false);
      return plusFound(quote).withOverrides();
    }

    Quote ofDeposit(Quote quote, TransferRequest request) {
      Duration wait = waitFor(/* isDecisive= */ true);
      SharedRead<Optional<Finding>> escrow = outgoing.escrow(request);
      var escrowRun = escrow.start();
      checkStreams(/* isDeposit= */ true);
      if (!quote.has(QuoteCode.ESCROW_SHORT)) {
        check(
            QuoteCode.ESCROW_UNCHECKED,
            "The escrow was not checked",
            true,
            () -> escrow.await(escrowRun, wait));
      }
      check(
          QuoteCode.STREAM_UNCHECKED,
          "The destination was not checked for new blocks",
          true,
          () -> stalled(outgoing.stall.await(stall, wait)));
      return plusFound(quote);
    }

    private void checkStreams(boolean isDeposit) {
      outgoing.overdue.await(overdue, waitFor(/* isDecisive= */ false)).ifPresent(found::add);
      Duration wait = waitFor(isDeposit);
      for (Comparison one : comparisons) {
        String subject = "Stream " + one.stream() + " was not checked for ";
        boolean isGenuine =
            check(
                QuoteCode.STREAM_UNCHECKED,
                subject + "a forgery",
                isDeposit,
                () ->
                    one.reads()
                        .entries
                        .await(one.entries(), wait)
                        .map(fault -> diverged(fault, isDeposit)));
        if (isGenuine) {
          // If the check for a reorg cannot run, that is only a warning. The check needs the block
          // that the last certificate names. Any account can hide that certificate by delivering
          // through a contract, and must not be able to block transfers that way.
          var _ =
              check(
                  QuoteCode.STREAM_UNCHECKED,
                  subject + "a reorg",
                  false,
                  () ->
                      one.reads()
                          .blocks
                          .await(one.blocks(), wait)
                          .map(fault -> diverged(fault, isDeposit)));
        }
      }
    }

    /**
     * Runs a read and adds its finding, if any. If the read fails, adds a finding about that
     * failure. Returns true if nothing was added.
     *
     * @param isRequired whether a failed read refuses the request, instead of causing a warning
     */
    private boolean check(
        QuoteCode code,
        String failure,
        boolean isRequired,
        ReadLimit.Read<Optional<Finding>> read) {
      Optional<Finding> finding;
      try {
        finding = read.run();
      } catch (IOException unread) {
        String text = failure + reason(unread);
        finding =
            Optional.of(
                isRequired
                    ? code.risk(text, "Try again later, or with another RPC.")
                    : code.warning(text, "`mallard audit` checks it again."));
      }
      finding.ifPresent(found::add);
      return finding.isEmpty();
    }

    private Finding diverged(StreamFault fault, boolean isDeposit) {
      boolean refuses =
          isDeposit || (isCommand && fault.isReorg() && fault.stream().equals(stream));
      return fault.asDivergence(stream, refuses);
    }

    private Optional<Finding> stalled(Duration stall) {
      return stall.compareTo(STALL_MAX) < 0
          ? Optional.empty()
          : Optional.of(
              QuoteCode.DESTINATION_STALLED.risk(
                  (chainTitle(stream.destination()) + " shows no new block for ")
                      + (stall.toHours() + " hours, so the tokens may never arrive."),
                  "Deposit once it produces blocks again."));
    }

    private Quote plusFound(Quote quote) {
      return found.stream().reduce(quote, Quote::plus, (_, last) -> last);
    }
  }

  private Duration waitFor(boolean isDecisive) {
    return isCommand ? COMMAND_WAIT : isDecisive ? NODE_WAIT : OverdueSearch.WAIT;
  }

  /**
   * Ends a sentence with the cause of a failure. REST clients get no details, because an RPC's
   * error may contain its secret URL.
   */
  private String reason(IOException failure) {
    if (isCommand) {
      return ": " + Printable.of(String.valueOf(failure.getMessage())) + ".";
    }
    LOG.debug("a quote could not read a chain in api.chain-files: {}", failure.toString());
    return ": this node's RPC failed or was slow.";
  }

  private QuoteReads reads(Deployment source, Deployment destination) {
    return readsByStream.computeIfAbsent(
        new StreamId(source.id(), destination.id()),
        _ -> new QuoteReads(source, destination, this::find, System::nanoTime));
  }

  private ChainDescriptor file(RsmId chain) {
    return ChainDescriptor.find(files, chain).orElseThrow();
  }

  private Deployment open(RsmId chain) throws IOException {
    return opener.apply(file(chain));
  }

  private Optional<Deployment> find(RsmId chain) throws IOException {
    return ChainDescriptor.find(files, chain).isEmpty()
        ? Optional.empty()
        : Optional.of(open(chain));
  }

  /** Interrupts the running reads. It closes no chain. */
  @Override
  public void close() {
    readsByStream.values().forEach(QuoteReads::cancel);
  }
}
