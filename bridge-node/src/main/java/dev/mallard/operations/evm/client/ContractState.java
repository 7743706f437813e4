package dev.mallard.operations.evm.client;

import static dev.mallard.operations.evm.client.ContractViews.callView;

import dev.mallard.contracts.Council;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.SonicStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/**
 * Calls the wrappers' views that return several values, and names those values. Times are in
 * seconds. Only the classes that {@code ReaderRules} exempts may use it; all others use the
 * readers.
 */
public final class ContractState {
  private ContractState() {}

  /** How far an Outbox has written a stream. */
  public record Outgoing(BigInteger count, Hash32 acc) {}

  public static Outgoing outgoing(Outbox contract, BigInteger destination) throws IOException {
    var values = callView(contract.stream(destination));
    return new Outgoing(values.component1(), Hash32.of(values.component2()));
  }

  /** The centre of the allowed prices; all values are zero before the first price. */
  public record PriceCentre(BigInteger setAt, BigInteger weiPerGas, BigInteger messageGas) {}

  public static PriceCentre priceBounds(Outbox contract, BigInteger destination)
      throws IOException {
    var values = callView(contract.priceBounds(destination));
    return new PriceCentre(values.component1(), values.component2(), values.component3());
  }

  /** A remote validator's unclaimed fees. */
  public record FeesDue(String key, BigInteger due) {}

  public static FeesDue feesDue(
      Outbox contract, BigInteger remote, BigInteger epoch, BigInteger index) throws IOException {
    var values = callView(contract.feesDue(remote, epoch, index));
    return new FeesDue(values.component1(), values.component2());
  }

  /** How far an Inbox has accepted a stream. */
  public record Incoming(BigInteger count, BigInteger sequence, BigInteger epoch, Hash32 acc) {}

  public static Incoming incoming(Inbox contract, BigInteger source) throws IOException {
    var values = callView(contract.stream(source));
    return new Incoming(
        values.component1(),
        values.component2(),
        values.component3(),
        Hash32.of(values.component4()));
  }

  /** The state of a stream's rewind. */
  public record Recovery(
      boolean isUnwinding,
      BigInteger count,
      BigInteger sequence,
      BigInteger voidUntil,
      BigInteger replacements) {}

  public static Recovery recoveryOf(Inbox contract, BigInteger source) throws IOException {
    var values = callView(contract.recoveryOf(source));
    return new Recovery(
        values.component1(),
        values.component2(),
        values.component3(),
        values.component4(),
        values.component5());
  }

  /** One member of a remote validator set. */
  public record RemoteValidator(String key, BigInteger stake, BigInteger total) {}

  public static RemoteValidator validatorAt(
      Inbox contract, BigInteger source, BigInteger epoch, BigInteger index) throws IOException {
    var values = callView(contract.validatorAt(source, epoch, index));
    return new RemoteValidator(values.component1(), values.component2(), values.component3());
  }

  /** The validator set of an epoch that has begun. */
  public record Table(List<StakeRegistry.Validator> validators, BigInteger u, BigInteger r) {}

  public static Table tableOf(StakeRegistry contract, BigInteger epoch) throws IOException {
    var values = callView(contract.table(epoch));
    return new Table(values.component1(), values.component2(), values.component3());
  }

  /** A key's bond, and its successor in the list of candidates. */
  public record Link(String next, BigInteger stake) {}

  public static Link linkOf(StakeRegistry contract, String key) throws IOException {
    var values = callView(contract.links(key));
    return new Link(values.component1(), values.component2());
  }

  /** A key's last heartbeat, and the stake that it has from a key rotation. */
  public record Node(
      BigInteger awakeAt, BigInteger bondedAt, BigInteger inheritedIn, BigInteger inherited) {}

  public static Node nodeOf(StakeRegistry contract, String key) throws IOException {
    var values = callView(contract.nodes(key));
    return new Node(
        values.component1(), values.component2(), values.component3(), values.component4());
  }

  /** A token's origin. */
  public record Origin(BigInteger chain, String token) {}

  public static Origin homeOf(TokenBridge contract, String token) throws IOException {
    var values = callView(contract.homeOf(token));
    return new Origin(values.component1(), values.component2());
  }

  /** The stake that approves a proposal. */
  public record Support(BigInteger stake, BigInteger needed) {}

  public static Support supportOf(Council contract, BigInteger proposal) throws IOException {
    var values = callView(contract.support(proposal));
    return new Support(values.component1(), values.component2());
  }

  /** The owner that a validator has authorized in any stake adapter. */
  public record Authorized(String owner, BigInteger issuedAt) {}

  public static Authorized authorizationOf(SonicStake contract, String validator)
      throws IOException {
    var values = callView(contract.authorizations(validator));
    return new Authorized(values.component1(), values.component2());
  }
}
