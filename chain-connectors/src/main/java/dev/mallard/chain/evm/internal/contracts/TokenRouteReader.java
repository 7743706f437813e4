package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.ROUTE;

import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.web3j.abi.datatypes.Event;

/**
 * The views and events of a token route, a contract with which an issuer moves its own token
 * between chains without the TokenBridge. {@link PayoutReader} reads its waiting payouts.
 */
public record TokenRouteReader(BridgeAddress contract) {

  public static final EventType<Rejected> TRANSFER_REJECTED =
      new EventType<>(
          TokenRoute.TRANSFERREJECTED_EVENT,
          log ->
              new Rejected(
                  log.topic(1).number(0, 64),
                  log.topic(2).number(0, 64),
                  log.topic(3).hash(0),
                  log.data().number(0, 64)));

  /**
   * The event that funds were added to the route's reserve, the native tokens from which it makes
   * payouts. It decodes to the amount.
   */
  public static final EventType<BigInteger> RESERVE_FUNDED = amount(TokenRoute.RESERVEFUNDED_EVENT);

  /**
   * The event that this contract took over the funds of the route contract that it replaces. It
   * decodes to the amount.
   */
  public static final EventType<BigInteger> INHERITED = amount(TokenRoute.INHERITED_EVENT);

  /**
   * The event that this contract handed its funds to the route contract that replaces it. It
   * decodes to the amount.
   */
  public static final EventType<BigInteger> HANDED_OVER = amount(TokenRoute.HANDEDOVER_EVENT);

  /**
   * The event that the route has permanently refused to pay an incoming transfer, which lets the
   * source refund it.
   *
   * @param transfer the key of the transfer's record
   * @param message the index of the entry that reports the rejection
   */
  public record Rejected(long source, long index, Hash32 transfer, long message) {}

  /**
   * The route's connection to its counterpart on one remote chain. {@code peer} is that contract's
   * address, or zero if there is no connection.
   */
  public record Link(
      BridgeAddress peer, int decimals, boolean isLocking, boolean isPaused, long arrivalGas) {}

  /** A rate limit, whose capacity is zero if none is set. */
  public record Limit(BigInteger capacity, BigInteger perSecond, Bucket used, Bucket queued) {}

  /**
   * One of a rate limit's counters, which payouts raise and time drains. It had the value {@code
   * level} at the time {@code since}, in seconds.
   */
  public record Bucket(BigInteger level, BigInteger since) {}

  /**
   * The route's record of one transfer: its state, as the ordinal of the contract's enum, and the
   * id of its waiting payout, or zero if none waits.
   */
  public record Progress(int state, long payout) {}

  public View<BridgeAddress> issuer() {
    return View.address(contract, ROUTE.issuer());
  }

  public View<BridgeAddress> guardian() {
    return View.address(contract, ROUTE.guardian());
  }

  public View<BridgeAddress> verifier() {
    return View.address(contract, ROUTE.verifier());
  }

  /**
   * Reads the route contract that has replaced this one; zero if there is none. A route of release
   * 0.5.0 lacks this view.
   */
  public View<BridgeAddress> successor() {
    return View.address(contract, ROUTE.successor());
  }

  /**
   * Reads whether this contract was deployed to replace another route contract, and has not yet
   * been handed its token. A route of release 0.5.0 lacks this view.
   */
  public View<Boolean> awaitsHandOver() {
    return View.bool(contract, ROUTE.awaitsHandOver());
  }

  /**
   * Reads the amount of the native token that the route has paid out on this chain, minus the
   * amount that was sent back through it.
   */
  public View<BigInteger> circulating() {
    return View.unsigned(contract, ROUTE.circulating(), 256);
  }

  /**
   * Reads the ids of the remote chains to which the route is connected. Invalid ids are left out.
   */
  public View<List<RsmId>> linkedChains() {
    return new View<>(contract, ROUTE.linkedChains(), TokenRouteReader::chains);
  }

  public View<Link> links(BigInteger remote) {
    return new View<>(
        contract,
        ROUTE.links(remote),
        fields ->
            new Link(
                fields.address(0),
                (int) fields.number(1, 8),
                fields.bool(2),
                fields.bool(3),
                fields.number(4, 24)));
  }

  /**
   * Reads the state of the route's connection to a remote chain, such as closed or open, as the
   * ordinal of the contract's enum {@code Stage}. A route of release 0.5.0 lacks this view.
   */
  public View<Integer> stageOf(BigInteger remote) {
    return new View<>(contract, ROUTE.stageOf(remote), result -> (int) result.number(0, 8));
  }

  public View<Limit> limitOf(BigInteger remote) {
    return new View<>(
        contract,
        ROUTE.limitOf(remote),
        fields ->
            new Limit(
                fields.unsigned(0, 128),
                fields.unsigned(1, 128),
                bucket(fields, 2),
                bucket(fields, 4)));
  }

  /** Reads a transfer's fee. */
  public View<BigInteger> quote(BigInteger destination) {
    return View.unsigned(contract, ROUTE.quote(destination), 256);
  }

  /**
   * Reads the fee of the message that tells the source chain that the route has refused to pay a
   * transfer.
   */
  public View<BigInteger> quoteRejection(BigInteger source) {
    return View.unsigned(contract, ROUTE.quoteRejection(source), 256);
  }

  public View<Boolean> isPaused(BigInteger remote) {
    return View.bool(contract, ROUTE.isPaused(remote));
  }

  public View<Progress> records(Hash32 transfer) {
    return new View<>(
        contract,
        ROUTE.records(transfer.toBytes()),
        fields -> new Progress((int) fields.number(0, 8), fields.number(1, 64)));
  }

  private static EventType<BigInteger> amount(Event event) {
    return new EventType<>(event, log -> log.data().unsigned(0, 256));
  }

  private static Bucket bucket(AbiReader fields, int word) throws EndpointFaultException {
    return new Bucket(fields.unsigned(word, 192), fields.unsigned(word + 1, 64));
  }

  private static List<RsmId> chains(AbiReader result) throws EndpointFaultException {
    List<RsmId> chains = new ArrayList<>();
    for (AbiReader element : result.array(0)) {
      long id = element.number(0, 64);
      if (id > 0) {
        chains.add(new RsmId(id));
      }
    }
    return List.copyOf(chains);
  }
}
