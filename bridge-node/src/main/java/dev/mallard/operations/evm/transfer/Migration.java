package dev.mallard.operations.evm.transfer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.EventLogs;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import dev.mallard.operations.flow.guide.SendCheck;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;
import org.web3j.abi.TypeEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Moves wrapped tokens to a bridge's successor with one transfer by the user. That transfer (the
 * first leg) returns the tokens over the old bridge to a Migrator contract on their origin chain.
 * The Migrator then sends them back over the successor (the second leg). An instance is used once.
 */
public final class Migration {
  /**
   * The gas limit for the call in which the Migrator contract deposits the tokens into the new
   * bridge. It covers the worst case, in which every storage slot is written for the first time, at
   * Prague's costs.
   */
  private static final long CALL_GAS = 700_000;

  /**
   * The upper bound on the gas of the Migrator's call. It is what an entry has left if the old
   * bridge gives its payouts their highest gas limit. That still covers the worst case under the
   * Amsterdam fork, where the payout and the call together fit into 850,000 gas.
   */
  private static final long CALL_GAS_MAX = 1_400_000;

  private final BridgeSuccession bridges;
  private final MigratorContract migrator;
  private final DeployedChain successor;
  private final BridgeAddress recipient;
  private final BridgeAddress original;
  private final BridgeAddress newToken;
  private final TransferRequest request;
  private @Nullable SentTransfer firstLeg;

  /**
   * Prepares a migration without sending a transaction.
   *
   * @param wrapped the old bridge's wrapped token
   * @param recipient the account that receives the new tokens
   * @throws IOException if the new bridge does not support the token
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
    if (minted.isEmpty() || !successor.read(successor.bridgeReader().isHome(original))) {
      throw new IOException(
          "the successor does not support token "
              + original.toHex()
              + " of "
              + chainLabel(bridges.newOrigin().id())
              + ": ask its administrator to register it on both chains");
    }
    this.newToken = minted.get();
    Bytes data = Bytes.fromHexString(TypeEncoder.encode(new Address(recipient.toHex())));
    long callGas = Math.min(successor.chain().stateGasAhead().reprice(CALL_GAS), CALL_GAS_MAX);
    this.request =
        TransferRequest.of(bridges.holder().id(), bridges.origin().id(), wrapped, amount)
            .withCall(callGas, data);
  }

  /** Returns the address of the wrapped token that the new bridge mints. */
  public BridgeAddress newToken() {
    return newToken;
  }

  /**
   * Returns whether the migrated token wraps the origin chain's native token. If so, the new
   * bridge's fee is deducted from the amount; otherwise the user prepays that fee.
   */
  public boolean isNative() {
    return original.equals(BridgeAddress.ZERO);
  }

  /**
   * Returns the warnings for the migration's two transfers, over the old bridge and over its
   * successor. The warning that the old bridge has outdated contracts is left out. The user's
   * balance is not checked, because the transaction plan shows it.
   */
  public List<Finding> warnings(Chains chains) throws IOException {
    List<Finding> warnings = new ArrayList<>();
    quote(chains, bridges.holder().file(), bridges.origin().file(), request).stream()
        .filter(warning -> !warning.is(QuoteCode.OLD_CONTRACTS))
        .forEach(warning -> warnings.add(withPrefix("Old bridge: ", warning)));
    var secondLeg =
        TransferRequest.of(request.to(), request.from(), original, request.amount())
            .withRecipient(AccountAddress.of(recipient));
    quote(chains, bridges.newOrigin(), bridges.newHolder(), secondLeg)
        .forEach(warning -> warnings.add(withPrefix("Successor: ", warning)));
    return warnings;
  }

  private static List<Finding> quote(
      Chains chains, ChainFile from, ChainFile to, TransferRequest leg) throws IOException {
    try (SendCheck check = new SendCheck(List.of(from, to), chains::open, Access.COMMAND)) {
      // The warning that the recipient lacks gas is dropped, because the holder already pays for
      // the migration on the chain where its tokens arrive.
      return check.transfer(leg, /* mayBuyGas= */ false).warnings().stream()
          .filter(warning -> !warning.is(QuoteCode.RECIPIENT_WITHOUT_GAS))
          .toList();
    }
  }

  private static Finding withPrefix(String prefix, Finding warning) {
    return warning.withDetail(prefix + warning.detail());
  }

  /**
   * Returns the fee for returning the tokens over the old bridge, in wei of the chain where the
   * wrapped tokens are held.
   */
  public BigInteger firstFee() throws IOException {
    return new TokenSender(bridges.holder())
        .fee(request.to(), request.callGas(), request.data().size());
  }

  /** Returns the fee for sending the tokens over the new bridge, in wei of their origin chain. */
  public BigInteger secondFee() throws IOException {
    return new TokenSender(successor).fee(bridges.newHolder().id(), 0, 0);
  }

  /**
   * Returns two plans, to be executed in order. The first prepares the Migrator contract on the
   * token's origin chain, and the second sends the wrapped tokens to it over the old bridge.
   */
  public List<Plan> plans() throws IOException {
    BigInteger fee = secondFee();
    if (isNative() && request.amount().compareTo(fee) <= 0) {
      throw new IOException(
          "the amount of "
              + bridges.origin().currency().exact(request.amount())
              + " does not cover the successor's fee of "
              + bridges.origin().currency().exact(fee));
    }
    BigInteger prepaid = isNative() ? BigInteger.ZERO : TokenSender.value(fee, BigInteger.ZERO);
    Wallet holder = bridges.holder().wallet();
    TokenSender sender = new TokenSender(bridges.holder());
    TransferPlan transfer =
        sender.plan(
            request
                .withSender(AccountAddress.of(BridgeAddress.fromHex(holder.address())))
                .withRecipient(AccountAddress.of(migrator.address())),
            bridges.origin().file());
    return List.of(
        migrator.planPreparation(prepaid),
        holder
            .history()
            .once(
                sender.from(holder).transfer(transfer, sent -> firstLeg = sent),
                List.of(Executor.TRANSFER)));
  }

  /** Returns the message ID of the transfer over the old bridge, which must have been sent. */
  public MessageId firstLeg() {
    return Objects.requireNonNull(firstLeg).id();
  }

  /**
   * Returns the message ID of the transfer that the Migrator contract sent over the new bridge. One
   * delivery may carry many migrations, so the method takes the first transfer that is logged after
   * the old bridge released this migration's tokens.
   *
   * @param transaction the hash of the delivery that executed the transfer over the old bridge
   */
  public static MessageId secondLeg(
      BridgeSuccession bridges, MessageId firstLeg, String transaction) throws IOException {
    boolean isReleased = false;
    for (Log log : bridges.origin().chain().awaitReceipt(transaction).getLogs()) {
      if (BridgeAddress.fromHex(log.getAddress()).equals(bridges.origin().file().bridge())
          && PayoutEvent.Kind.PAID.isOf(log)
          && PayoutEvent.decode(log) instanceof PayoutEvent.Paid paid) {
        isReleased = paid.index() == firstLeg.index();
      } else if (isReleased
          && EventLogs.isOf(log, bridges.newOrigin().bridge(), TokenBridge.TRANSFERSENT_EVENT)) {
        return new MessageId(
            new StreamId(bridges.newOrigin().id(), bridges.newHolder().id()),
            TokenBridgeReader.TRANSFER_DEPARTED.decode(log).index());
      }
    }
    throw new IOException("transaction " + transaction + " shows no transfer on the successor");
  }
}
