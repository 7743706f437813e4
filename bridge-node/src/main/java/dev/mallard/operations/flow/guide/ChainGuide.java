package dev.mallard.operations.flow.guide;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.route.RouteHold;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.flow.escrow.EscrowList;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * Reads the quotes, tokens and message details of a bridge between chains of any families. It has
 * its own bounded clients, because third parties trigger its reads ([G-4]).
 */
public final class ChainGuide implements BridgeGuide {

  private final List<Deployment> chains;
  private final Map<Family, ReadLimit> transactionReads = new ConcurrentHashMap<>();
  private final SendCheck check;
  private volatile Optional<BridgeDirectory> lastDirectory = Optional.empty();

  private ChainGuide(List<Deployment> chains) {
    this.chains = List.copyOf(chains);
    this.check =
        new SendCheck(
            chains.stream().map(Deployment::file).toList(),
            file -> chain(file.id()),
            Access.THIRD_PARTIES);
  }

  /** Creates the guide without sending a request. The caller must close it. */
  public static ChainGuide open(List<? extends ChainDescriptor> files) {
    List<Deployment> chains = new ArrayList<>();
    for (ChainDescriptor file : files) {
      try {
        chains.add(Families.of(file).open(file, Access.THIRD_PARTIES));
      } catch (IOException failed) {
        throw new UncheckedIOException("opening for third parties must send no request", failed);
      }
    }
    return new ChainGuide(chains);
  }

  @Override
  public List<RsmId> chains() {
    return chains.stream().map(Deployment::id).toList();
  }

  @Override
  public List<URI> browserRpcs() {
    return chains.stream().flatMap(chain -> chain.file().browserRpc().stream()).toList();
  }

  @Override
  public BridgeDirectory deployment() {
    BridgeDirectory read = TokenDirectory.readWithRoutes(chains);
    BridgeDirectory directory = lastDirectory.map(read::completedBy).orElse(read);
    lastDirectory = Optional.of(directory);
    return directory;
  }

  @Override
  public EscrowCover.Overview escrow() {
    return new EscrowList(chains, TokenDirectory.read(chains)).read();
  }

  @Override
  public Quote quote(QuoteRequest request) throws IOException {
    return switch (request) {
      case QuoteRequest.OfMessage message -> check.message(message);
      case QuoteRequest.OfPurchase purchase -> check.purchase(purchase);
      case TransferRequest transfer -> check.transfer(transfer, /* mayBuyGas= */ true);
    };
  }

  @Override
  public long overdueSeconds(StreamId stream) {
    return check.overdueSeconds(stream);
  }

  @Override
  public Optional<MessageDetails> details(MessageId id, Hash32 sentIn, Optional<Hash32> deliveredIn)
      throws IOException {
    Deployment source = chain(id.stream().source());
    Deployment destination = chain(id.stream().destination());
    Optional<MessageDetails> sent =
        limitOf(source).run(() -> source.history().sendingDetails(id, sentIn));
    return sent.isEmpty()
        ? sent
        : Optional.of(
            limitOf(destination)
                .run(() -> destination.history().deliveryDetails(id, sent.get(), deliveredIn)));
  }

  @Override
  public Optional<RouteHold> hold(RsmId chain, BridgeAddress route, RouteTransfer transfer)
      throws IOException {
    StreamId stream = transfer.id().stream();
    RsmId remote = chain.equals(stream.source()) ? stream.destination() : stream.source();
    for (RoutePort port : chain(chain).routes()) {
      if (port.address().equals(route) && port.custody().isPresent()) {
        RouteTransfer.Progress progress = port.progress(transfer);
        if (progress.hasEnded()) {
          return Optional.of(new RouteHold.Ended());
        }
        boolean isPaused = port.link(remote).filter(RouteLink::isPaused).isPresent();
        return port.held(remote, progress.payout())
            .map(payout -> new RouteHold.Waiting(isPaused, payout.dueAt()));
      }
    }
    return Optional.empty();
  }

  private ReadLimit limitOf(Deployment chain) {
    return transactionReads.computeIfAbsent(
        chain.family(), family -> new ReadLimit(family.traits().blockRules().lookupsMax()));
  }

  /**
   * Decodes the reason for a message's failure as EVM revert data, because the Inboxes of all chain
   * families use that encoding.
   */
  @Override
  public Revert explain(Bytes data) {
    return Families.all().getFirst().explain(data);
  }

  /**
   * Decodes the reason that a message's recipient has given for a failure, which the Inbox passes
   * on unchanged. On some chain families it is plain text, and then the destination's family
   * decodes it.
   */
  @Override
  public Revert explain(RsmId destination, Bytes data) {
    boolean isText = new String(data.toArray(), StandardCharsets.US_ASCII).matches("[ -~]+");
    return isText && chains().contains(destination)
        ? chain(destination).family().explain(data)
        : explain(data);
  }

  private Deployment chain(RsmId id) {
    return chains.get(chains().indexOf(id));
  }

  @Override
  public void close() {
    check.close();
    chains.forEach(Deployment::close);
  }
}
