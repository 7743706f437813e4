package dev.mallard.evm.client;

import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.evm.client.ContractViews.callView;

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
 * The validator set that a destination's Inbox holds for a source, checked against the source's own
 * contracts.
 *
 * @param epoch the epoch of the set in the Inbox; zero if the Inbox has none
 * @param firstEpoch the epoch in which the source's stream begins; zero while the stream is not
 *     open
 */
public record RemoteSet(State state, BigInteger epoch, BigInteger firstEpoch) {
  /** How the Inbox's validator set relates to the source's registry. */
  public enum State {
    /** The Inbox has no validator set for the source. */
    MISSING,
    /**
     * The Inbox holds a genuine validator set, but the source has not opened its stream yet. The
     * stream may begin in a later epoch, and then needs a different set.
     */
    PROVISIONAL,
    /**
     * The Inbox's validator set cannot certify the stream's first entries, because the stream
     * begins in a different epoch. Nothing has been delivered yet.
     */
    STALE,
    /**
     * The Inbox's validator set is not one that the source's StakeRegistry has recorded: its epoch
     * is unknown, or its keys, stakes, fault bounds or expiry differ.
     */
    FOREIGN,
    /**
     * The Inbox's validator set matches the source's registry, but its trusting period has ended.
     */
    EXPIRED,
    /**
     * The Inbox's validator set matches the source's registry, and can certify the source's next
     * entries.
     */
    RIGHT
  }

  /** Returns whether the stream's first validator set must still be registered in the Inbox. */
  public boolean needsRegistration() {
    return state == State.MISSING || state == State.STALE;
  }

  /**
   * Returns whether each Inbox holds a genuine, unexpired validator set that can certify the other
   * chain's next entries.
   */
  public static boolean areBothValid(DeployedChain one, DeployedChain other) throws IOException {
    return read(other, one).state() == State.RIGHT && read(one, other).state() == State.RIGHT;
  }

  /**
   * Reads the Inbox's set and checks it against the source. The destination is read first, so that
   * any set that it holds already exists on the source.
   */
  public static RemoteSet read(DeployedChain source, DeployedChain destination) throws IOException {
    var stream = callView(destination.inbox().stream(source.number()));
    BigInteger epoch = stream.component3();
    BigInteger end = callView(destination.inbox().tableEnd(source.number()));
    if (!callView(destination.inbox().stream(source.number())).component3().equals(epoch)) {
      // The Inbox adopted a new validator set between the reads, so the expiry may not belong to
      // the epoch that was read. Start over.
      return read(source, destination);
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

  /** Returns an epoch's validator set from the source's registry, or empty if there is none. */
  public static Optional<NamedTable> of(DeployedChain source, BigInteger epoch) throws IOException {
    if (epoch.signum() == 0 || epoch.compareTo(callView(source.registry().epoch())) > 0) {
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
    var held = callView(destination.inbox().stakeTable(source.number(), epoch));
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
   * Returns whether the expiry that the Inbox holds for a validator set ({@code held}) is
   * consistent with the source's ({@code genuine}). A later expiry is rejected, because the Inbox
   * could then trust keys whose stake has unbonded. An earlier expiry could let the administrator
   * replace the expired set while holders cannot withdraw. It is therefore accepted only if it
   * results from the Inbox's own cap on the trusting period.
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
    BigInteger longest = callView(destination.inbox().tableSecondsMax(source.number()));
    BigInteger arrivedAt =
        destination.chain().block(arrival.getBlockNumber().longValueExact()).getTimestamp();
    return held.equals(arrivedAt.add(longest));
  }

  /**
   * Returns whether the Inbox's validator set, of {@code epoch}, has replaced the set of the
   * stream's {@code first} epoch. A replacement set may also certify entries that were sent before
   * its epoch ([EPOCH-8]).
   */
  private static boolean isReplacement(
      DeployedChain source, DeployedChain destination, BigInteger epoch, BigInteger first)
      throws IOException {
    if (epoch.compareTo(first) < 0) {
      return false;
    }
    if (destination.version().has(REWIND)) {
      return callView(destination.inbox().recoveryOf(source.number())).component5().signum() > 0;
    }
    Optional<NamedTable> replaced = of(source, first);
    return replaced.isPresent()
        && isPast(destination, BigInteger.valueOf(replaced.get().endSeconds()));
  }

  private static boolean isPast(DeployedChain deployment, BigInteger seconds) throws IOException {
    return ChainTime.newest(deployment.chain()).compareTo(seconds) > 0;
  }
}
