package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.MessageId;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.EventLogs;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.guide.Quote;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.TypeEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/**
 * Moves wrapped tokens to a bridge's successor with one transfer. The first leg returns them to a
 * Migrator contract on their origin chain, which sends the second leg through the successor. An
 * instance is used once.
 */
public final class Migration {
  /**
   * The gas for the Migrator's deposit into the successor, in the worst case that its storage slots
   * were never written.
   */
  private static final long CALL_GAS = 700_000;

  private final BridgeSuccession bridges;
  private final MigratorContract migrator;
  private final DeployedChain successor;
  private final BridgeAddress recipient;
  private final BridgeAddress original;
  private final BridgeAddress newToken;
  private final TransferRequest request;
  private final Transfer firstLeg;

  /**
   * Prepares a migration without sending a transaction.
   *
   * @param wrapped the old bridge's wrapped token
   * @param recipient the account that receives the new tokens
   * @throws IOException if the successor does not support the token
   */
  public Migration(
      BridgeSuccession bridges,
      MigratorContract migrator,
      BridgeAddress wrapped,
      BigInteger amount,
      BridgeAddress recipient)
      throws IOException {
    this.bridges = bridges;
    this.migrator = migrator;
    this.successor = new DeployedChain(bridges.newOrigin(), bridges.origin().chain());
    this.recipient = recipient;
    this.original = bridges.originOf(wrapped).orElseThrow();
    Optional<BridgeAddress> minted =
        new DeployedChain(bridges.newHolder(), bridges.holder().chain())
            .wrapped(bridges.origin().number(), original);
    if (minted.isEmpty() || !callView(successor.bridge().isHome(original.toHex()))) {
      throw new IOException(
          "the successor does not carry token "
              + original.toHex()
              + " of chain "
              + bridges.newOrigin().id()
              + ": ask its administrator to register it on both chains");
    }
    this.newToken = minted.get();
    Bytes data = Bytes.fromHexString(TypeEncoder.encode(new Address(recipient.toHex())));
    this.request = new TransferRequest(wrapped, amount, migrator.address(), 0, CALL_GAS, data);
    this.firstLeg = new Transfer(bridges.holder(), bridges.origin().file(), request);
  }

  /** Returns the successor's wrapped token. */
  public BridgeAddress newToken() {
    return newToken;
  }

  /**
   * Returns whether the original is a native token. The second leg's fee is then deducted from the
   * amount; otherwise it is prepaid.
   */
  public boolean isNative() {
    return original.equals(BridgeAddress.ZERO);
  }

  /**
   * Returns the quote warnings of both legs. The account's balance is not checked here, because the
   * transaction plan shows it.
   */
  public List<Quote.Warning> warnings() throws IOException {
    List<Quote.Warning> warnings = new ArrayList<>();
    quote(bridges.holder().file(), bridges.origin().file(), request, Optional.empty()).stream()
        .filter(warning -> !warning.code().equals(TrustWarnings.OLD_CONTRACTS))
        .forEach(warning -> warnings.add(withPrefix("Old bridge: ", warning)));
    var secondLeg = new TransferRequest(original, request.amount(), recipient, 0, 0, Bytes.EMPTY);
    quote(bridges.newOrigin(), bridges.newHolder(), secondLeg, Optional.of(recipient))
        .forEach(warning -> warnings.add(withPrefix("Successor: ", warning)));
    return warnings;
  }

  private static List<Quote.Warning> quote(
      ChainFile from, ChainFile to, TransferRequest leg, Optional<BridgeAddress> recipient)
      throws IOException {
    try (QuoteService service = QuoteService.open(List.of(from, to))) {
      return service
          .quote(leg.toQuoteRequest(from.id(), to.id(), Optional.empty(), recipient))
          .warnings();
    }
  }

  private static Quote.Warning withPrefix(String prefix, Quote.Warning warning) {
    return new Quote.Warning(
        warning.code(), prefix + warning.text(), warning.remedy(), warning.isFatal());
  }

  /** Returns the old bridge's fee, in wei of the holder's chain. */
  public BigInteger firstFee() throws IOException {
    return firstLeg.fee();
  }

  /** Returns the successor's fee, in wei of the origin chain. */
  public BigInteger secondFee() throws IOException {
    return callView(Transfer.quote(successor, bridges.newHolder(), 0, 0));
  }

  /**
   * Returns the two plans in order: preparing the Migrator on the origin chain, and sending the
   * first leg from the holder's chain.
   */
  public List<TransactionPlan> plans() throws IOException {
    BigInteger fee = secondFee();
    if (isNative() && request.amount().compareTo(fee) <= 0) {
      throw new IOException(
          "the amount of "
              + request.amount()
              + " wei does not cover the successor's fee of "
              + fee);
    }
    BigInteger prepaid = isNative() ? BigInteger.ZERO : Transfer.value(fee, BigInteger.ZERO);
    return List.of(migrator.planPreparation(prepaid), firstLeg.plan());
  }

  /** Returns the message ID of the first leg, which must have been sent. */
  public MessageId firstLeg() {
    return firstLeg.id();
  }

  /**
   * Returns the message ID of the second leg. One delivery may carry many migrations, so the method
   * looks for the transfer that the Migrator sent right after the old bridge released this first
   * leg.
   *
   * @param transaction the hash of the transaction that executed the first leg
   */
  public MessageId secondLeg(String transaction) throws IOException {
    boolean isReleased = false;
    for (Log log : bridges.origin().chain().awaitReceipt(transaction).getLogs()) {
      if (EventLogs.isOf(
          log, bridges.origin().file().bridge(), TokenBridge.TRANSFERRELEASED_EVENT)) {
        isReleased = index(log) == firstLeg.id().index();
      } else if (isReleased
          && EventLogs.isOf(log, bridges.newOrigin().bridge(), TokenBridge.TRANSFERSENT_EVENT)) {
        return new MessageId(
            new StreamId(bridges.newOrigin().id(), bridges.newHolder().id()), index(log));
      }
    }
    throw new IOException("transaction " + transaction + " shows no transfer on the successor");
  }

  private static long index(Log log) {
    return Numeric.toBigInt(log.getTopics().get(2)).longValueExact();
  }
}
