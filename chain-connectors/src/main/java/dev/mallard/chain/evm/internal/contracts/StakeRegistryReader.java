package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.REGISTRY;

import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.chain.model.ValidatorSet.Member;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/** The views of a StakeRegistry. Times are in seconds, and a {@code key} is a bridge key. */
public record StakeRegistryReader(BridgeAddress contract) {

  /** The owner that the registry reports for a slashed key ([EPOCH-7]). */
  public static final BridgeAddress NOBODY =
      BridgeAddress.fromHex("0xffffffffffffffffffffffffffffffffffffffff");

  /**
   * A bridge key's element in the registry's linked list of candidates for future validator sets,
   * with the key's stake.
   *
   * @param next the following candidate; zero if the key is not listed
   */
  public record Link(BridgeAddress next, BigInteger stake) {
    /** Returns whether the key is a candidate for future epochs. */
    public boolean isListed() {
      return !next.equals(BridgeAddress.ZERO);
    }
  }

  /**
   * The registry's record of the bridge node that uses a key.
   *
   * @param awakeAt the time of the node's last heartbeat
   * @param bondedAt the time at which the key's stake last increased
   * @param inheritedIn after a key rotation, the epoch in whose validator set the previous key had
   *     the stake {@code inherited}
   */
  public record Node(long awakeAt, long bondedAt, long inheritedIn, BigInteger inherited) {}

  /** A candidate for future epochs, with its network address as it has registered it. */
  public record Listing(Member member, String endpoint) {}

  public View<BridgeAddress> outbox() {
    return View.address(contract, REGISTRY.outbox());
  }

  /**
   * Reads the contract from which the registry gets the validators' stake; zero if validators bond
   * their stake in the registry itself.
   */
  public View<BridgeAddress> stakeModule() {
    return View.address(contract, REGISTRY.stakeModule());
  }

  /** Reads the current epoch; zero before the first. */
  public View<BigInteger> epoch() {
    return View.unsigned(contract, REGISTRY.epoch(), 64);
  }

  public View<Long> startOf(BigInteger epoch) {
    return new View<>(contract, REGISTRY.epochs(epoch), fields -> fields.number(1));
  }

  /** Reads the validators of an epoch that has begun, in ascending order of their keys. */
  public View<ValidatorSet> table(BigInteger epoch) {
    return new View<>(contract, REGISTRY.table(epoch), StakeRegistryReader::validatorSet);
  }

  /**
   * Like {@link #table}, but also checks that the validator set is well-formed, and includes the
   * validators' network addresses.
   */
  public View<Registry> registry(RsmId chain, Epoch epoch) {
    return new View<>(
        contract,
        REGISTRY.table(BridgeAbi.unsigned(epoch.number())),
        fields -> registryIn(fields, chain, epoch));
  }

  /** Reads an epoch's validator set in the encoding with which other chains register it. */
  public View<Bytes> tableUpdate(BigInteger epoch) {
    return new View<>(
        contract, REGISTRY.tableUpdate(epoch), result -> Bytes.wrap(result.dynamicBytes(0)));
  }

  public View<List<Member>> candidates() {
    return new View<>(contract, REGISTRY.candidates(), result -> members(result.tuples(0)));
  }

  /** Like {@link #candidates}, with their network addresses. */
  public View<List<Listing>> listings() {
    return new View<>(contract, REGISTRY.candidates(), StakeRegistryReader::listingsIn);
  }

  public View<Link> links(BridgeAddress key) {
    return new View<>(
        contract,
        REGISTRY.links(key.toHex()),
        fields -> new Link(fields.address(0), fields.unsigned(1, 96)));
  }

  public View<Node> nodes(BridgeAddress key) {
    return new View<>(
        contract,
        REGISTRY.nodes(key.toHex()),
        fields ->
            new Node(
                fields.number(0, 48),
                fields.number(1, 48),
                fields.number(2, 48),
                fields.unsigned(3, 96)));
  }

  public View<BridgeAddress> ownerOf(BridgeAddress key) {
    return View.address(contract, REGISTRY.ownerOf(key.toHex()));
  }

  /**
   * Reads the bridge key that is registered for an operator, the account that holds a validator's
   * stake in the chain's staking module.
   */
  public View<BridgeAddress> keyOf(BridgeAddress operator) {
    return View.address(contract, REGISTRY.keyOf(operator.toHex()));
  }

  /**
   * Reads whether the stake behind a bridge key was slashed. A registry of version 1 lacks this
   * view.
   */
  public View<Boolean> isSlashed(BridgeAddress key) {
    return View.bool(contract, REGISTRY.isSlashed(key.toHex()));
  }

  public View<Boolean> isAdmitted(BridgeAddress owner) {
    return View.bool(contract, REGISTRY.isAdmitted(owner.toHex()));
  }

  public View<Boolean> isActive(BridgeAddress key) {
    return View.bool(contract, REGISTRY.isActive(key.toHex()));
  }

  /** Reads the end of a key's unbonding period; a huge number while that is not known. */
  public View<BigInteger> bondFreeAt(BridgeAddress key) {
    return View.unsigned(contract, REGISTRY.bondFreeAt(key.toHex()), 256);
  }

  /** Reads the first epoch whose validator set excludes a key that has left. */
  public View<BigInteger> leftFrom(BridgeAddress key) {
    return View.unsigned(contract, REGISTRY.leftFrom(key.toHex()), 64);
  }

  /**
   * Reads a stream's recorded accumulator after {@code count} entries; zero if none is recorded.
   */
  public View<Hash32> accAt(BigInteger destination, long count) {
    return View.hash(contract, REGISTRY.accAt(destination, BigInteger.valueOf(count)));
  }

  /** Reads the stake of the current validator set that was slashed. */
  public View<BigInteger> slashed() {
    return View.unsigned(contract, REGISTRY.slashed(), 96);
  }

  /** Reads how much stake can be bonded at present. */
  public View<BigInteger> bondRoom() {
    return View.unsigned(contract, REGISTRY.bondRoom(), 256);
  }

  public View<BigInteger> bondMin() {
    return View.unsigned(contract, REGISTRY.bondMin(), 96);
  }

  public View<BigInteger> stakeFloor() {
    return View.unsigned(contract, REGISTRY.stakeFloor(), 96);
  }

  public View<Long> validatorsMax() {
    return View.number(contract, REGISTRY.validatorsMax());
  }

  public View<Boolean> needsAdmission() {
    return View.bool(contract, REGISTRY.needsAdmission());
  }

  public View<BigInteger> epochSecondsMin() {
    return View.unsigned(contract, REGISTRY.epochSecondsMin(), 64);
  }

  public View<BigInteger> epochSecondsMax() {
    return View.unsigned(contract, REGISTRY.epochSecondsMax(), 64);
  }

  /** Reads the trusting period of a validator set. */
  public View<BigInteger> tableSeconds() {
    return View.unsigned(contract, REGISTRY.tableSeconds(), 64);
  }

  public View<BigInteger> evidenceSeconds() {
    return View.unsigned(contract, REGISTRY.evidenceSeconds(), 64);
  }

  public View<BigInteger> growthSeconds() {
    return View.unsigned(contract, REGISTRY.growthSeconds(), 64);
  }

  public View<BigInteger> growthParts() {
    return View.unsigned(contract, REGISTRY.GROWTH_PARTS(), 256);
  }

  /** Reads for how long the registry counts a node as running after its heartbeat. */
  public View<BigInteger> awakeSeconds() {
    return View.unsigned(contract, REGISTRY.AWAKE_SECONDS(), 256);
  }

  /** Reads how long a validator stays in the validator set without sending a heartbeat. */
  public View<BigInteger> silentSeconds() {
    return View.unsigned(contract, REGISTRY.SILENT_SECONDS(), 256);
  }

  /** Reads whether the administrator can close registration, before the first epoch. */
  public View<Boolean> canClose() {
    return View.bool(contract, REGISTRY.canClose());
  }

  public View<BigInteger> closedUntil() {
    return View.unsigned(contract, REGISTRY.closedUntil(), 64);
  }

  /**
   * Reads for how long the registration of validators stays closed after the administrator has
   * closed it.
   */
  public View<BigInteger> closedSeconds() {
    return View.unsigned(contract, REGISTRY.CLOSED_SECONDS(), 256);
  }

  /**
   * Reads the maximum number of validators whose stake the registry queries from the staking module
   * in one transaction.
   */
  public View<Long> questionsMax() {
    return View.number(contract, REGISTRY.QUESTIONS_MAX());
  }

  private static ValidatorSet validatorSet(AbiReader fields) throws EndpointFaultException {
    int size = fields.length(0);
    if (size > StakeTable.VALIDATORS_MAX) {
      throw new EndpointFaultException(
          size + " validators, more than " + StakeTable.VALIDATORS_MAX);
    }
    return new ValidatorSet(
        members(fields.tuples(0)),
        fields.unsigned(1, Stake.STAKE_BITS_MAX),
        fields.unsigned(2, Stake.STAKE_BITS_MAX));
  }

  private static List<Member> members(List<AbiReader> validators) throws EndpointFaultException {
    List<Member> members = new ArrayList<>(validators.size());
    for (AbiReader validator : validators) {
      members.add(member(validator));
    }
    return members;
  }

  private static Member member(AbiReader validator) throws EndpointFaultException {
    return new Member(validator.address(0), validator.unsigned(1, 96));
  }

  private static List<Listing> listingsIn(AbiReader result) throws EndpointFaultException {
    List<Listing> listings = new ArrayList<>();
    for (AbiReader validator : result.tuples(0)) {
      listings.add(
          new Listing(
              member(validator), new String(validator.dynamicBytes(2), StandardCharsets.UTF_8)));
    }
    return listings;
  }

  private static Registry registryIn(AbiReader fields, RsmId chain, Epoch epoch)
      throws EndpointFaultException {
    ValidatorSet set = validatorSet(fields);
    if (set.r().compareTo(set.u()) > 0) {
      throw new EndpointFaultException("u = " + set.u() + " is below r = " + set.r());
    }
    try {
      List<RegistryEntry> entries = new ArrayList<>();
      for (int i = 0; i < set.members().size(); i++) {
        if (set.members().get(i).key().equals(BridgeAddress.ZERO)) {
          throw new EndpointFaultException("validator " + i + " has the zero address as its key");
        }
        entries.add(
            new RegistryEntry(set.validator(i), endpoint(fields.element(0, i).dynamicBytes(2))));
      }
      return Registry.of(chain, epoch, entries, set.faultModel());
    } catch (IllegalArgumentException unsound) {
      throw new EndpointFaultException("invalid validator set: " + unsound.getMessage(), unsound);
    }
  }

  /**
   * Parses a validator's network address. Returns an empty string if it is invalid: each validator
   * registers its own address, and one bad address must not make the whole validator set
   * unreadable.
   */
  private static String endpoint(byte[] bytes) {
    if (bytes.length > Endpoint.ENDPOINT_CHARS_MAX) {
      return "";
    }
    return Endpoint.parse(new String(bytes, StandardCharsets.US_ASCII))
        .map(Endpoint::toString)
        .orElse("");
  }
}
