package dev.mallard.operations.evm.transfer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.MigratorReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.contracts.Migrator;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.evm.code.DeployedCode;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;

/**
 * The Migrator contract that connects an old TokenBridge to its successor on the tokens' origin
 * chain. The contract may not be deployed yet.
 */
public final class MigratorContract {

  private static final String DEPLOYMENT = "migrator";

  private final WritableChain origin;
  private final BridgeAddress newBridge;
  private final BridgeAddress address;
  private final boolean isNew;

  /**
   * Refers to an existing Migrator after verifying its code, or prepares a new Migrator.
   *
   * @param origin the origin chain, with the old bridge's chain file
   * @param address the address of an existing Migrator; if empty, the account's next transaction
   *     deploys a new one, unless an earlier run with the idempotency key has
   * @throws IOException if the given address holds different code
   */
  public MigratorContract(
      WritableChain origin, ChainFile successor, Optional<BridgeAddress> address)
      throws IOException {
    this.origin = origin;
    this.newBridge = successor.bridge();
    Wallet payer = origin.wallet();
    Optional<BridgeAddress> existing =
        address.isPresent()
            ? address
            : payer
                .history()
                .executed(DEPLOYMENT)
                .map(earlier -> payer.contractAt(BigInteger.valueOf(earlier.signed().slot())));
    this.isNew = existing.isEmpty();
    this.address = existing.orElseGet(() -> payer.contractAt(payer.nonce()));

    if (!isNew) {
      requireGenuine();
    }
  }

  /** Returns the address that the Migrator has, or will have once it is deployed. */
  public BridgeAddress address() {
    return address;
  }

  /** Returns a plan that withdraws the user's unused prepaid fees from the Migrator contract. */
  public Plan planWithdrawal() throws IOException {
    Step step =
        new Step(
            "withdraw " + origin.currency().exact(prepaid()) + " of prepaid fees from the Migrator",
            () -> prepaid().signum() == 0,
            origin.transaction(EncodedCall.toMigrator(address, migrator -> migrator.withdraw())));
    return origin.plan(List.of(step));
  }

  /** Returns the unused fees that the user has prepaid to the Migrator contract, in wei. */
  public BigInteger prepaid() throws IOException {
    return origin.read(new MigratorReader(address()).feeBalance(origin.wallet().account()));
  }

  /**
   * Returns a plan that deploys the Migrator if necessary, and prepays the given amount for fees.
   */
  Plan planPreparation(BigInteger wei) throws IOException {
    Wallet payer = origin.wallet();
    List<Step> steps = new ArrayList<>();
    if (isNew) {
      steps.add(
          new Step(
                  "deploy a Migrator at " + address().toHex(),
                  payer
                      .creation("Migrator", Migrator.BINARY, arguments())
                      .then(_ -> requireGenuine()))
              .labelled(DEPLOYMENT)
              .paying("migrator " + address().toHex()));
    }
    if (wei.signum() > 0) {
      steps.add(
          new Step(
                  "prepay the successor's fee to the Migrator",
                  payer
                      .transaction(
                          EncodedCall.toMigrator(
                              address,
                              migrator -> migrator.deposit(payer.address(), BigInteger.ZERO)),
                          wei)
                      .costing(Step.Cost.UNKNOWN)
                      .endingBatch())
              .paying("prepayment"));
    }
    return payer
        .history()
        .once(new Plan(payer, wei, steps), wei.signum() > 0 ? List.of("prepayment") : List.of());
  }

  /** Checks the deployed code, which includes both bridges' addresses. */
  private void requireGenuine() throws IOException {
    ChainClient chain = origin.chain();
    String code = chain.code(address.toHex());
    for (DeployedCode build : ContractBuild.identify(code, "Migrator")) {
      if (build
          .encode("OLD_BRIDGE", "NEW_BRIDGE")
          .equals(FunctionEncoder.encodeConstructor(arguments()))) {
        return;
      }
    }
    throw new IOException(
        address().toHex()
            + " on "
            + chainLabel(chain.chainId())
            + " is not this release's Migrator from bridge "
            + origin.file().bridge().toHex()
            + " to "
            + newBridge.toHex()
            + ": without --migrator, one is deployed");
  }

  @SuppressWarnings("rawtypes") // web3j's encoder takes a list of raw Type.
  private List<Type> arguments() {
    return List.of(new Address(origin.file().bridge().toHex()), new Address(newBridge.toHex()));
  }
}
