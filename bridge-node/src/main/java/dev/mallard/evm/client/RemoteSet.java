package dev.mallard.evm.client;

import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.contracts.Inbox;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.methods.response.Log;

/**
 * The validator set that a destination's Inbox holds for a source, judged by the source's own
 * contracts.
 *
 * @param epoch of the set in the Inbox; zero if it has none
 * @param firstEpoch in which the source's stream begins; zero while it is not open
 */
public record RemoteSet(State state, BigInteger epoch, BigInteger firstEpoch) {
  /** How the set relates to the source's. */
  public enum State {
    /** The Inbox has none. */
    MISSING,
    /** The source has not opened its stream, so an epoch may still end before the stream begins. */
    PROVISIONAL,
    /** Nothing was delivered, and the stream begins in another epoch. */
    STALE,
    /** The source's registry has no such set: keys, stakes or the expiry differ. */
    FOREIGN,
    /** The source's set, past its trusting period. */
    EXPIRED,
    /** The source's set, which certifies its next entries. */
    RIGHT
  }

  /** Whether the Inbox still needs the stream's first set. */
  public boolean isToBeRegistered() {
    return state == State.MISSING || state == State.STALE;
  }

  /** Whether both Inboxes trust the other chain's own set, so that tokens could return. */
  public static boolean areRight(DeployedChain one, DeployedChain other) throws IOException {
    return read(other, one).state() == State.RIGHT && read(one, other).state() == State.RIGHT;
  }

  /** Reads the destination first: what it has learnt exists on the source by then. */
  public static RemoteSet read(DeployedChain source, DeployedChain destination) throws IOException {
    var stream = ask(destination.inbox().stream(source.number()));
    BigInteger epoch = stream.component3();
    BigInteger end = ask(destination.inbox().tableEnd(source.number()));
    if (!ask(destination.inbox().stream(source.number())).component3().equals(epoch)) {
      return read(source, destination); // the expiry may be the next set's
    }
    BigInteger first = source.firstEpoch(destination.number());
    State state;
    if (epoch.signum() == 0) {
      state = State.MISSING;
    } else if (!isGenuine(source, destination, epoch, end)) {
      state = State.FOREIGN;
    } else if (first.signum() == 0) {
      state = State.PROVISIONAL;
    } else if (stream.component1().signum() == 0
        && !epoch.equals(first)
        && !isReplacement(source, destination, epoch, first)) {
      state = State.STALE;
    } else {
      state = isPast(destination, end) ? State.EXPIRED : State.RIGHT;
    }
    return new RemoteSet(state, epoch, first);
  }

  /** The set of an epoch in the source's registry; empty if there is none. */
  public static Optional<NamedTable> of(DeployedChain source, BigInteger epoch) throws IOException {
    if (epoch.signum() == 0 || epoch.compareTo(ask(source.registry().epoch())) > 0) {
      return Optional.empty();
    }
    return NamedTable.read(source.id(), Bytes.wrap(source.tableUpdate(epoch)));
  }

  private static boolean isGenuine(
      DeployedChain source, DeployedChain destination, BigInteger epoch, BigInteger end)
      throws IOException {
    Optional<NamedTable> genuine = of(source, epoch);
    if (genuine.isEmpty()) {
      return false;
    }
    StakeTable table = genuine.get().table();
    var held = ask(destination.inbox().stakeTable(source.number(), epoch));
    return held.component1().stream()
            .map(BridgeAddress::fromHex)
            .toList()
            .equals(table.validators().stream().map(Validator::key).toList())
        && held.component2().equals(table.stakes().stream().map(Stake::units).toList())
        && held.component3().equals(table.faultModel().u().units())
        && held.component4().equals(table.faultModel().r().units())
        && isGenuineEnd(source, destination, end, BigInteger.valueOf(genuine.get().endSeconds()));
  }

  /**
   * A later expiry trusts keys that have unbonded. An earlier one lets the administrator replace
   * the set while holders cannot leave; only the Inbox's own cut on arrival is no fault.
   */
  private static boolean isGenuineEnd(
      DeployedChain source, DeployedChain destination, BigInteger held, BigInteger genuine)
      throws IOException {
    if (held.compareTo(genuine) >= 0 || !destination.version().has(REWIND)) {
      return held.equals(genuine);
    }
    Log arrival =
        destination
            .events(destination.inbox(), Inbox.TABLETAKENUP_EVENT, source.number())
            .newest()
            .orElseThrow(() ->
                new IOException(
                    "the RPC of chain "
                        + destination.id()
                        + " lacks the log of a validator set's arrival: use one that keeps logs"));
    BigInteger longest = ask(destination.inbox().tableSecondsMax(source.number()));
    BigInteger arrivedAt =
        destination.chain().block(arrival.getBlockNumber().longValueExact()).getTimestamp();
    return held.equals(arrivedAt.add(longest));
  }

  /** A later set that took the place of the first one certifies the whole stream ([EPOCH-8]). */
  private static boolean isReplacement(
      DeployedChain source, DeployedChain destination, BigInteger epoch, BigInteger first)
      throws IOException {
    if (epoch.compareTo(first) < 0) {
      return false;
    }
    if (destination.version().has(REWIND)) {
      return ask(destination.inbox().recoveryOf(source.number())).component5().signum() > 0;
    }
    Optional<NamedTable> replaced = of(source, first);
    return replaced.isPresent()
        && isPast(destination, BigInteger.valueOf(replaced.get().endSeconds()));
  }

  private static boolean isPast(DeployedChain on, BigInteger seconds) throws IOException {
    return ChainTime.newest(on.chain()).compareTo(seconds) > 0;
  }
}
