package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.OUTBOX;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcPool.Decoder;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.contracts.Outbox;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;

/**
 * The views and events of an Outbox. Times are in seconds. {@link ContractsFeature} tells which
 * versions have a view, and {@link SentLog} decodes the entries.
 */
public record OutboxReader(BridgeAddress contract) implements GuardedReader {

  /** Decodes the result of {@link #stream}, for a caller that has cached the response. */
  public static final Decoder<StreamPosition> STREAM =
      fields -> new StreamPosition(fields.number(0), fields.hash(1));

  public static final EventType<PriceSet> PRICE_SET =
      new EventType<>(
          Outbox.PRICESET_EVENT,
          log -> new PriceSet(log.data().unsigned(0, 56), log.data().number(1, 32)));

  public static final EventType<ClaimOpened> CLAIM_OPENED =
      new EventType<>(
          Outbox.CLAIMOPENED_EVENT,
          log ->
              new ClaimOpened(
                  log.topic(1).unsigned(0, 64), log.topic(2).hash(0), log.data().hash(0)));

  /**
   * The event that a payout was cancelled, but the report to its source chain is still to be sent.
   * It decodes to the hash of the entry that caused the payout.
   */
  public static final EventType<Hash32> CANCELLATION_DEFERRED =
      new EventType<>(Outbox.CANCELLATIONDEFERRED_EVENT, log -> log.topic(2).hash(0));

  /** The event that the price of messages to a destination was set. */
  public record PriceSet(BigInteger weiPerGas, long messageGas) {}

  /**
   * The event that opens a claim: the right to a refund, on proof that this chain really sent the
   * transfer.
   *
   * @param cause the hash of the incoming entry that gave rise to the claim
   * @param subject the hash or refund ID of the outgoing entry that the claimant must prove
   */
  public record ClaimOpened(BigInteger chain, Hash32 cause, Hash32 subject) {}

  /** The limits of a stream's bundles, which can change until they are fixed. */
  public record Limits(BundleLimits bundles, boolean isFixed) {}

  /**
   * The time of the last change of the message price, and the centre of the range within which the
   * administrator may set that price. All values are zero before the first price.
   */
  public record PriceCentre(BigInteger setAt, BigInteger weiPerGas, long messageGas) {}

  /**
   * When the administrator announced a replacement of a remote chain's validator set, and from when
   * it may be made. The times are zero if none is announced.
   */
  public record Replacement(BigInteger announcedAt, BigInteger readyAt) {}

  /** Returns whether an Outbox's code, given in hex, has the view {@link #version}. */
  public static boolean hasVersion(String code) {
    return BridgeAbi.hasFunction(code, OUTBOX.VERSION());
  }

  /** Returns whether code, given in hex, is that of an Outbox without the view {@link #limits}. */
  public static boolean lacksLimits(String code) {
    return BridgeAbi.hasFunction(code, OUTBOX.firstEpoch(BigInteger.ZERO))
        && !BridgeAbi.hasFunction(code, OUTBOX.limits(BigInteger.ZERO));
  }

  public View<ContractsVersion> version() {
    return new View<>(
        contract,
        OUTBOX.VERSION(),
        fields -> new ContractsVersion(fields.number(0, 16), fields.number(1, 16)));
  }

  /** Reads the id of the Outbox's own chain. */
  public View<BigInteger> source() {
    return View.unsigned(contract, OUTBOX.source(), 64);
  }

  public View<BridgeAddress> inbox() {
    return View.address(contract, OUTBOX.inbox());
  }

  public View<BridgeAddress> registry() {
    return View.address(contract, OUTBOX.registry());
  }

  public View<BridgeAddress> bridge() {
    return View.address(contract, OUTBOX.bridge());
  }

  /** Reads the id of a connected chain. The call reverts after the last one. */
  public View<BigInteger> destinations(long index) {
    return View.unsigned(contract, OUTBOX.destinations(BigInteger.valueOf(index)), 64);
  }

  public View<Long> destinationsMax() {
    return View.number(contract, OUTBOX.DESTINATIONS_MAX());
  }

  public View<StreamPosition> stream(BigInteger destination) {
    return new View<>(contract, OUTBOX.stream(destination), STREAM);
  }

  /** Reads the epoch in which a stream begins; zero while it is not open. */
  public View<BigInteger> firstEpoch(BigInteger destination) {
    return View.unsigned(contract, OUTBOX.firstEpoch(destination), 64);
  }

  public View<BridgeAddress> outboxAt(BigInteger destination) {
    return View.address(contract, OUTBOX.outboxAt(destination));
  }

  public View<BridgeAddress> inboxAt(BigInteger destination) {
    return View.address(contract, OUTBOX.inboxAt(destination));
  }

  public View<Limits> limits(BigInteger destination) {
    return new View<>(contract, OUTBOX.limits(destination), OutboxReader::limitsIn);
  }

  /**
   * Reads a message's fee. The call reverts while too many of the sent messages are not yet known
   * to be executed.
   */
  public View<BigInteger> quote(
      BigInteger destination, long gasLimit, long flags, long payloadBytes) {
    return View.unsigned(
        contract,
        OUTBOX.quote(
            destination,
            BigInteger.valueOf(gasLimit),
            BigInteger.valueOf(flags),
            BigInteger.valueOf(payloadBytes)),
        256);
  }

  /** Reads the fees of the messages whose receipts have not arrived. */
  public View<BigInteger> feesHeld(BigInteger destination) {
    return View.unsigned(contract, OUTBOX.feesHeld(destination), 256);
  }

  /** Reads the fees that a remote chain's validators of one epoch share by stake. */
  public View<BigInteger> feesEarned(BigInteger remote, BigInteger epoch) {
    return View.unsigned(contract, OUTBOX.feesEarned(remote, epoch), 256);
  }

  /**
   * Reads how much of its share of {@link #feesEarned} the validator with the given bridge key has
   * withdrawn.
   */
  public View<BigInteger> feesPaid(BigInteger remote, BigInteger epoch, BridgeAddress key) {
    return View.unsigned(contract, OUTBOX.feesPaid(remote, epoch, key.toHex()), 256);
  }

  /**
   * Reads the fees that the validator with the given bridge key has earned by submitting
   * deliveries, and has not withdrawn yet.
   */
  public View<BigInteger> deliveryFees(BigInteger remote, BigInteger epoch, BridgeAddress key) {
    return View.unsigned(contract, OUTBOX.deliveryFees(remote, epoch, key.toHex()), 256);
  }

  public View<BigInteger> deliveryFeesPaid(BigInteger remote, BigInteger epoch, BridgeAddress key) {
    return View.unsigned(contract, OUTBOX.deliveryFeesPaid(remote, epoch, key.toHex()), 256);
  }

  /** Reads all unclaimed fees of the validator at an index of an epoch's set. */
  public View<BigInteger> feesDue(BigInteger remote, BigInteger epoch, int index) {
    return new View<>(
        contract,
        OUTBOX.feesDue(remote, epoch, BigInteger.valueOf(index)),
        fields -> fields.unsigned(1, 256));
  }

  public View<PriceCentre> priceBounds(BigInteger destination) {
    return new View<>(
        contract,
        OUTBOX.priceBounds(destination),
        fields ->
            new PriceCentre(fields.unsigned(0, 64), fields.unsigned(1, 56), fields.number(2, 32)));
  }

  public View<BigInteger> priceRangeMovedAt(BigInteger destination) {
    return View.unsigned(contract, OUTBOX.priceRangeMovedAt(destination), 256);
  }

  public View<Long> messageGasFor(long signers) {
    return View.number(contract, OUTBOX.messageGasFor(BigInteger.valueOf(signers)));
  }

  public View<Long> byteGas() {
    return View.number(contract, OUTBOX.BYTE_GAS());
  }

  /**
   * Reads the backlog above which message fees have a surcharge. The backlog is the gas of the sent
   * messages that are not yet known to be executed.
   */
  public View<BigInteger> calmGas() {
    return View.unsigned(contract, OUTBOX.CALM_GAS(), 256);
  }

  /**
   * Reads when the last of the connected chains confirmed this chain's validator set of the given
   * epoch; zero until all have.
   */
  public View<BigInteger> confirmedAt(BigInteger epoch) {
    return View.unsigned(contract, OUTBOX.confirmedAt(epoch), 256);
  }

  /** Reads when this chain's validator set expires on the destination; zero if that is unknown. */
  public View<BigInteger> confirmedSetExpiry(BigInteger destination) {
    return View.unsigned(contract, OUTBOX.confirmedSetExpiry(destination), 256);
  }

  public View<Replacement> replacementOf(BigInteger remote) {
    return new View<>(
        contract,
        OUTBOX.replacementOf(remote),
        fields -> new Replacement(fields.unsigned(0, 256), fields.unsigned(1, 256)));
  }

  /** Reads whether either chain has announced a replacement of the other's validator set. */
  public View<Boolean> isUnderNotice(BigInteger remote) {
    return View.bool(contract, OUTBOX.isUnderNotice(remote));
  }

  public View<BigInteger> noticeSeconds() {
    return View.unsigned(contract, OUTBOX.noticeSeconds(), 64);
  }

  /**
   * Reads for how long an announced replacement of a remote validator set remains possible after
   * its notice period has ended.
   */
  public View<BigInteger> replacementSeconds() {
    return View.unsigned(contract, OUTBOX.REPLACEMENT_SECONDS(), 64);
  }

  /**
   * Reads what a claimant must prove to get the refund of an open claim, which is the {@code
   * subject} of {@link ClaimOpened}; zero if no such claim is open.
   */
  public View<Hash32> claims(BigInteger remote, Hash32 cause) {
    return View.hash(contract, OUTBOX.claims(remote, cause.toBytes()));
  }

  public View<Boolean> isCancellationDeferred(BigInteger remote, Hash32 cause) {
    return View.bool(contract, OUTBOX.isCancellationDeferred(remote, cause.toBytes()));
  }

  private static Limits limitsIn(AbiReader fields) throws EndpointFaultException {
    long gas = limit(fields.number(0), BundleLimits.V1.gasMax());
    int entries = (int) limit(fields.number(1), BundleLimits.V1.entriesMax());
    int payloadBytes = (int) limit(fields.number(2), BundleLimits.V1.payloadBytesMax());
    return new Limits(new BundleLimits(entries, payloadBytes, gas), fields.bool(3));
  }

  private static long limit(long value, long max) throws EndpointFaultException {
    if (value < 1 || value > max) {
      throw new EndpointFaultException("bundle limit " + value + " is not between 1 and " + max);
    }
    return value;
  }
}
