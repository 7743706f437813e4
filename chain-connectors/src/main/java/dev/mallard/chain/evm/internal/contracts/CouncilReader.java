package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.COUNCIL;

import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.contracts.Council;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * The views and events of the Council contract, through which a chain's validators vote on
 * administrative calls. Times are in seconds.
 */
public record CouncilReader(BridgeAddress contract) {

  public static final EventType<Vote> AGREED =
      new EventType<>(
          Council.AGREED_EVENT,
          log ->
              new Vote(
                  log.topic(1).number(0),
                  log.topic(2).address(0),
                  log.data().bool(0),
                  log.data().unsigned(1, 256)));

  /**
   * A proposed call.
   *
   * @param readyAt when it can be executed; zero until a quorum has approved it
   * @param isMade whether it has been executed
   */
  public record Proposal(
      BridgeAddress target, BigInteger readyAt, BigInteger closesAt, boolean isMade, Bytes data) {}

  /**
   * The event that a validator's bridge key gave or withdrew its approval of a proposal. {@code
   * readyAt} is the time from which the proposal can then be executed, or zero if it lacks a
   * quorum.
   */
  public record Vote(long id, BridgeAddress key, boolean agrees, BigInteger readyAt) {}

  /** The stake that approves a proposal, and the stake that it needs. */
  public record Support(BigInteger stake, BigInteger needed) {}

  public View<BridgeAddress> registry() {
    return View.address(contract, COUNCIL.registry());
  }

  public View<BigInteger> delaySeconds() {
    return View.unsigned(contract, COUNCIL.delaySeconds(), 256);
  }

  public View<BigInteger> openSeconds() {
    return View.unsigned(contract, COUNCIL.OPEN_SECONDS(), 256);
  }

  /** Reads the id of the newest proposal. Ids count from 1. */
  public View<Long> count() {
    return View.number(contract, COUNCIL.count());
  }

  public View<Proposal> proposal(long id) {
    return new View<>(
        contract, COUNCIL.proposal(BigInteger.valueOf(id)), result -> proposalIn(result.tuple(0)));
  }

  public View<Support> support(long id) {
    return new View<>(
        contract,
        COUNCIL.support(BigInteger.valueOf(id)),
        fields -> new Support(fields.unsigned(0, 256), fields.unsigned(1, 256)));
  }

  public View<Boolean> agrees(long id, BridgeAddress key) {
    return View.bool(contract, COUNCIL.agrees(BigInteger.valueOf(id), key.toHex()));
  }

  private static Proposal proposalIn(AbiReader fields) throws EndpointFaultException {
    return new Proposal(
        fields.address(0),
        fields.unsigned(1, 40),
        fields.unsigned(2, 40),
        fields.bool(3),
        Bytes.wrap(fields.dynamicBytes(4)));
  }
}
