package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.contracts.Migrator;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ContractBuild;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;

/** The Migrator between two TokenBridges on the tokens' origin chain, deployed or yet to be. */
public final class MigratorContract {
  private static final long DEPLOY_GAS = 800_000;
  private static final long FEE_GAS = 60_000;

  private final ChainEnd origin;
  private final BridgeAddress newBridge;
  private final Migrator contract;
  private final boolean isNew;

  /**
   * @param origin with the old bridge's file
   * @param address of an existing one; if empty, the account's next transaction deploys one
   * @throws IOException if that address has other code
   */
  public MigratorContract(ChainEnd origin, ChainFile successor, Optional<BridgeAddress> address)
      throws IOException {
    this.origin = origin;
    this.newBridge = successor.bridge();
    this.isNew = address.isEmpty();
    Wallet payer = origin.admin();
    BridgeAddress place = address.orElseGet(() -> payer.contractAt(payer.nonce()));
    this.contract = origin.chain().load(Migrator::load, place.toHex());
    if (!isNew) {
      requireGenuine();
    }
  }

  /** Where it is, or will be. */
  public BridgeAddress address() {
    return BridgeAddress.fromHex(contract.getContractAddress());
  }

  /** Pays the account what is left of its prepaid fees. */
  public TransactionPlan withdrawal() throws IOException {
    Step step =
        new Step(
            "withdraw " + prepaid() + " wei of prepaid fees from the Migrator",
            FEE_GAS,
            () -> prepaid().signum() == 0,
            origin.transaction(contract, contract.withdraw()));
    return origin.plan(List.of(step));
  }

  /** Wei of the account's prepaid fees. */
  public BigInteger prepaid() throws IOException {
    return ask(contract.feeBalance(origin.admin().address()));
  }

  /** Deploys it if necessary, and prepays so many wei. */
  TransactionPlan preparation(BigInteger wei) {
    Wallet payer = origin.admin();
    List<Step> steps = new ArrayList<>();
    if (isNew) {
      steps.add(new Step("deploy a Migrator at " + address().toHex(), DEPLOY_GAS, this::deploy));
    }
    if (wei.signum() > 0) {
      steps.add(
          new Step(
              "prepay the successor's fee to the Migrator",
              FEE_GAS,
              () -> payer.send(contract, wei, contract.deposit(payer.address(), BigInteger.ZERO))));
    }
    return new TransactionPlan(payer, wei, steps);
  }

  private void deploy() throws IOException {
    origin.chain().deploy(origin.admin(), Migrator.BINARY, arguments());
    requireGenuine();
  }

  /** The constructor, simulated, returns the code with both bridges' addresses in it. */
  private void requireGenuine() throws IOException {
    ChainClient chain = origin.chain();
    String code = chain.code(contract.getContractAddress());
    for (EvmVersion build : List.of(EvmVersion.ISTANBUL, chain.profile().evmVersion())) {
      String creation =
          ContractBuild.code(build, Migrator.BINARY)
              + FunctionEncoder.encodeConstructor(arguments());
      if (code.equalsIgnoreCase(chain.simulateCreation(creation))) {
        return;
      }
    }
    throw new IOException(
        address().toHex()
            + " on chain "
            + chain.chainId()
            + " is not this release's Migrator from bridge "
            + origin.file().bridge().toHex()
            + " to "
            + newBridge.toHex()
            + ": without --migrator, one is deployed");
  }

  @SuppressWarnings("rawtypes") // as web3j's encoder takes them
  private List<Type> arguments() {
    return List.of(new Address(origin.file().bridge().toHex()), new Address(newBridge.toHex()));
  }
}
