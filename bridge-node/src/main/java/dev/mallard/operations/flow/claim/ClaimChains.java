package dev.mallard.operations.flow.claim;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.TokenId;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.TokenBridgePort;
import dev.mallard.operations.family.TokenPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.traits.FamilyTraits;
import dev.mallard.operations.flow.route.RoutedTransfer;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds entries, transfers and their payouts across a bridge's chains, each opened at its first
 * use.
 */
public final class ClaimChains {
  /** Explains why a search by a transfer's ID may have found no payout although one waits. */
  public static final String IGNORED_PAYOUTS =
      "On an EVM chain, a payout whose recipient, token or amount differs from the transfer's is"
          + " ignored: see `mallard release --list` and `mallard audit`.";

  private final Chains chains;
  private final List<ChainDescriptor> files;
  private final Optional<AccountKey> payer;

  /**
   * Creates access to the chains that the files describe. {@code payer} is the key whose account
   * pays for planned transactions; it is empty if the caller only reads.
   */
  public ClaimChains(Chains chains, List<ChainDescriptor> files, Optional<AccountKey> payer) {
    this.chains = chains;
    this.files = List.copyOf(files);
    this.payer = payer;
  }

  public Deployment get(RsmId id) throws IOException {
    return chains.open(file(id));
  }

  public Planner planner(RsmId id) throws IOException {
    return get(id).as(payer.orElseThrow());
  }

  /**
   * Returns a transfer's waiting payouts on one of its chains. It reads the transfer only if the ID
   * alone does not identify them.
   */
  public List<Payout> payouts(RsmId chain, MessageId id) throws IOException {
    Optional<RoutedTransfer> routed = findRouted(id);
    if (routed.isPresent()) {
      return routed.get().stage().waiting().filter(payout -> payout.chain().equals(chain)).stream()
          .toList();
    }
    TokenBridgePort bridge = get(chain).tokenBridge();
    return Families.of(file(chain)).tickets().isPresent()
        ? bridge.payoutsOf(Payout.Selection.of(chain, id))
        : payouts(chain, transfer(id));
  }

  /**
   * Returns the waiting payouts of a chain's TokenBridge, and then those of its listed routes.
   *
   * @param onFailure receives a clause for each route that could not be read, and is left out
   */
  public List<Payout> allPayouts(
      RsmId chain, Payout.Selection selection, Consumer<String> onFailure) throws IOException {
    List<Payout> payouts = new ArrayList<>(get(chain).tokenBridge().payoutsOf(selection));
    for (RoutePort route : get(chain).routes()) {
      try {
        if (route.custody().isPresent()) {
          payouts.addAll(route.payoutsOf(selection));
        }
      } catch (IOException unreadable) {
        onFailure.accept(unchecked(route, chain, unreadable));
      }
    }
    return payouts;
  }

  String unchecked(RoutePort route, RsmId chain, IOException failure) {
    return ("the route " + route.address().toHex() + " on " + file(chain).label())
        + (" was not checked: " + failure.getMessage());
  }

  /** Returns a transfer, if a listed route has sent it. */
  Optional<RoutedTransfer> findRouted(MessageId id) throws IOException {
    StreamId stream = id.stream();
    ChainDescriptor source = file(stream.source());
    // A token route connects only chains of one family, so no route can have sent a transfer
    // between two families.
    if (source.applications().routes().isEmpty()
        || !source.family().equals(file(stream.destination()).family())) {
      return Optional.empty();
    }
    requireSent(id);
    return RoutedTransfer.find(id, get(stream.source()), get(stream.destination()));
  }

  /** Returns the payer's plan to release a payout that the user has named, or why it cannot. */
  Claimable release(Payout payout) throws IOException {
    TokenPlanner chain = planner(payout.chain()).tokenBridge();
    Optional<String> obstacle = chain.releaseObstacle(payout, Optional.empty());
    return obstacle.isPresent()
        ? refusal(payout, obstacle.get())
        : new Claimable.Due(chain.release(List.of(payout), Optional.empty()), List::of);
  }

  /**
   * Returns the payer's plan to release a delayed payout that the user has not asked for by name,
   * or why it cannot be released. The plan's cost is limited, because any account can send the
   * payer a token whose code burns gas.
   */
  Claimable releaseUnselected(Payout payout) throws IOException {
    TokenPlanner chain = planner(payout.chain()).tokenBridge();
    Optional<String> obstacle = chain.releaseObstacle(payout, Optional.empty());
    if (obstacle.isEmpty()) {
      obstacle = chain.costObstacle(payout);
    }
    return obstacle.isPresent()
        ? refusal(payout, obstacle.get())
        : new Claimable.Due(chain.releaseUnselected(List.of(payout)), List::of);
  }

  private Claimable refusal(Payout payout, String obstacle) {
    String why = ClaimText.unreleasable(payout, file(payout.chain()).label(), obstacle);
    return payout.route().isPresent() ? new Claimable.Refused(why) : new Claimable.Blocked(why);
  }

  /**
   * Returns a transfer's waiting refunds if the chain is its source, and otherwise its waiting
   * payout. On a chain that identifies payouts by numbers, several payouts can have the transfer's
   * index. If the transfer's payload is known, the payouts whose token, amount or account differs
   * from it are therefore left out.
   */
  public List<Payout> payouts(RsmId chain, TransferEntry transfer) throws IOException {
    List<Payout> found =
        get(chain).tokenBridge().payoutsOf(Payout.Selection.of(chain, transfer.id()));
    if (transfer.payload().isEmpty()) {
      return found;
    }
    List<Payout> matching = new ArrayList<>();
    for (Payout payout : found) {
      if (payout.number().isEmpty() || matches(payout, transfer)) {
        matching.add(payout);
      }
    }
    return matching;
  }

  /** Returns whether a payout is known to have a transfer's token, amount and account. */
  boolean matches(Payout payout, TransferEntry transfer) throws IOException {
    Optional<TokenId> token = transfer.token();
    return token.isPresent()
        && get(payout.chain())
            .tokenBridge()
            .findForPayout(token.get())
            .filter(form -> transfer.matches(payout, form))
            .isPresent();
  }

  /**
   * Returns a transfer. Fails if the ID names none, or if its payout waits on the destination, and
   * the recipient cannot be confirmed because the transfer's payload is unknown.
   */
  private TransferEntry transfer(MessageId id) throws IOException {
    TransferEntry transfer = findTransfer(id).orElseThrow(() -> noTransfer(id));
    if (transfer.payload().isEmpty() && !payouts(id.stream().destination(), transfer).isEmpty()) {
      throw new IOException(
          ("the recipient of " + id + " cannot be confirmed, so name its payout on ")
              + (chainLabel(id.stream().destination()) + " as `mallard release --list` does"));
    }
    return transfer;
  }

  static IOException noTransfer(MessageId id) {
    return new IOException(
        ("message " + id + " is not a token transfer: give the transfer's ID")
            + ". For a route's transfer, use chain files that list the route");
  }

  /** Returns a transfer, or empty if the ID names another kind of entry. */
  Optional<TransferEntry> findTransfer(MessageId id) throws IOException {
    requireSent(id);
    TokenBridgePort source = get(id.stream().source()).tokenBridge();
    Optional<TransferEntry> logged;
    try {
      logged = source.transferIn(log(id.stream()).at(id.index()));
    } catch (IOException unreadable) {
      return Optional.of(ownTransfer(id).orElseThrow(() -> unreadable));
    }
    // The entry may have been read from the destination, whose copy can be forged. If it is no
    // transfer, the source's own records are therefore searched too.
    return logged.isPresent() ? logged : ownTransfer(id);
  }

  void requireSent(MessageId id) throws IOException {
    if (id.index() > sent(id.stream())) {
      throw new IOException(ClaimText.unsent(id, isAccepted(id)));
    }
  }

  /**
   * Returns whether the destination is known to have accepted a message. It is false if that chain
   * is unreachable, so that the caller can still report that the source has not sent the message.
   */
  private boolean isAccepted(MessageId id) {
    try {
      return id.index() <= received(id.stream()).accepted().count();
    } catch (IOException unreachable) {
      return false;
    }
  }

  long sent(StreamId stream) throws IOException {
    return get(stream.source()).outbox().stream(stream.destination()).count();
  }

  InboxStream received(StreamId stream) throws IOException {
    return get(stream.destination()).inbox().stream(stream.source());
  }

  /**
   * Returns a stream's entries. It uses the destination's copies, which may be forged, only if that
   * chain keeps more blocks than the source.
   */
  public EntryLog log(StreamId stream) throws IOException {
    EntryLog originals = get(stream.source()).history().entries(stream);
    if (traits(stream.source()).blockRules().blocksKept()
        >= traits(stream.destination()).blockRules().blocksKept()) {
      return originals;
    }
    EntryLog copies = get(stream.destination()).history().entries(stream);
    return new EntryLog() {
      @Override
      public Optional<LoggedEntry> newest(long last, Predicate<LoggedEntry> match)
          throws IOException {
        return combined().newest(last, match);
      }

      @Override
      public Optional<LoggedEntry> find(long index) throws IOException {
        return combined().find(index);
      }

      private EntryLog combined() throws IOException {
        return new CombinedLog(
            originals, sent(stream), copies, received(stream).accepted().count());
      }
    };
  }

  List<RsmId> ids() {
    return files.stream().map(ChainDescriptor::id).toList();
  }

  /** Returns the payer's account on a chain, if its key has one there. */
  Optional<AccountAddress> account(RsmId id) {
    return payer.flatMap(Families.of(file(id))::accountOf);
  }

  /** Returns whether a payout goes to the payer. */
  public boolean isOwn(Payout payout) {
    return account(payout.chain())
        .filter(own -> own.text().equalsIgnoreCase(payout.owner()))
        .isPresent();
  }

  /** Returns the name of a chain for reports, also if its file is not known. */
  public String label(long id) {
    return files.stream()
        .filter(file -> file.id().value() == id)
        .map(ChainDescriptor::label)
        .findFirst()
        .orElse("chain " + id);
  }

  ChainDescriptor file(RsmId id) {
    return ChainDescriptor.find(files, id).orElseThrow();
  }

  FamilyTraits traits(RsmId id) {
    return Families.of(file(id)).traits();
  }

  private Optional<TransferEntry> ownTransfer(MessageId id) throws IOException {
    return payer.isEmpty()
        ? Optional.empty()
        : planner(id.stream().source()).tokenBridge().ownTransfer(id);
  }
}
