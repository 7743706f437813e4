package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.AcceptedRisks;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Checks and describes an account's migration in one direction, and withdraws its unused fees. */
public final class MigrationSetup {
  private final BridgeSuccession bridges;
  private final Optional<BridgeAddress> migrator;
  private final Consumer<String> out;
  private @Nullable MigratorContract contract;

  /** Creates a set-up, which reads nothing yet. Without a named Migrator, its plans deploy one. */
  public MigrationSetup(
      BridgeSuccession bridges, Optional<BridgeAddress> migrator, Consumer<String> out) {
    this.bridges = bridges;
    this.migrator = migrator;
    this.out = out;
  }

  public BridgeSuccession bridges() {
    return bridges;
  }

  /** Plans to withdraw the account's prepaid fees from the Migrator. */
  public Plan planWithdrawal() throws IOException {
    if (contract().prepaid().signum() == 0) {
      out.accept("The account has no prepaid fees in this Migrator.");
    }
    return contract().planWithdrawal();
  }

  /**
   * Describes a migration to the user, and returns it unless it has a risk that the user has not
   * accepted.
   *
   * @param amount returns the smallest units, given the token's decimals; empty for the whole
   *     balance
   */
  public Optional<Migration> prepare(
      BridgeAddress wrapped,
      Optional<IntFunction<BigInteger>> amount,
      BridgeAddress to,
      Chains chains,
      AcceptedRisks risks)
      throws IOException {
    int decimals = bridges.holder().decimals(wrapped);
    BigInteger balance = bridges.balance(wrapped);
    BigInteger units = amount.map(parse -> parse.apply(decimals)).orElse(balance);
    if (units.compareTo(balance) > 0) {
      throw new IOException(
          "the account holds only " + Erc20Metadata.describe(bridges.holder(), wrapped, balance));
    }

    Migration migration = new Migration(bridges, contract(), wrapped, units, to);
    out.accept(
        "On "
            + bridges.newHolder().label()
            + ", "
            + Erc20Metadata.describe(bridges.holder(), wrapped, units)
            + " become token "
            + migration.newToken().toHex()
            + " for "
            + to.toHex()
            + ".");
    if (!risks.review(migration.warnings(chains))) {
      return Optional.empty();
    }
    out.accept(
        "The fees are "
            + bridges.newHolder().currency().exact(migration.firstFee())
            + (" on " + bridges.newHolder().label() + " and ")
            + bridges.newOrigin().currency().exact(migration.secondFee())
            + (" on " + bridges.newOrigin().label())
            + (migration.isNative()
                ? "; the second comes out of the amount."
                : "; twice the second fee is prepaid."));
    return Optional.of(migration);
  }

  /** Describes the transfer that an earlier run has sent through the old bridge. */
  public void showEarlier(MessageId firstLeg) throws IOException {
    showSent(firstLeg, contract().prepaid().signum() > 0);
  }

  /** Describes the transfer through the old bridge, and how to withdraw a prepaid fee. */
  public void showSent(MessageId firstLeg, boolean isPrepaid) throws IOException {
    out.accept("sent " + firstLeg + " through the old bridge");
    if (isPrepaid) {
      out.accept(
          "Once it has arrived, withdraw the unused fee: repeat with  --withdraw --from "
              + bridges.newHolder().id()
              + " --migrator "
              + contract().address().toHex());
    }
  }

  /**
   * Returns the Migrator, which is opened only once. A new Migrator's address is derived from the
   * account's nonce, so opening it again after a transaction would give another address.
   */
  private MigratorContract contract() throws IOException {
    if (contract == null) {
      contract = new MigratorContract(bridges.origin(), bridges.newOrigin(), migrator);
    }
    return contract;
  }
}
