package dev.mallard.operations.evm.gateway;

import static dev.mallard.operations.evm.client.ContractViews.isSame;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.GatewayReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.GatewayInstaller;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.code.CompiledContract;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.crypto.ContractUtils;
import org.web3j.utils.Numeric;

/**
 * A chain's verified ERC-7786 gateway. Its CREATE2 address proves that it was deployed from the
 * creation code of a Mallard release, for the Outbox in the chain file.
 */
public final class GatewayContract {
  /**
   * The gas that an application must add to {@code minGasLimit} if its gateway {@link #isOutdated
   * is outdated}. Under the Amsterdam fork's rules, such a gateway's messages were measured to lack
   * at most 71,236 gas.
   */
  public static final long OUTDATED_SHORTFALL_GAS = 75_000;

  private static final Set<String> OUTDATED_RELEASES = Set.of("0.2.0", "0.3.0", "0.4.0", "0.5.0");
  private static final byte[] SALT = new byte[32];

  private final DeployedChain side;
  private final GatewayReader reader;
  private final BridgeAddress admin;
  private final CompiledContract build;

  /** A callback that stores the address of a newly deployed gateway. */
  @FunctionalInterface
  public interface Recorder {
    /** Saves the updated chain file, which names the new gateway. */
    void record(ChainFile file) throws IOException;
  }

  private GatewayContract(
      DeployedChain side, GatewayReader reader, BridgeAddress admin, CompiledContract build) {
    this.side = side;
    this.reader = reader;
    this.admin = admin;
    this.build = build;
  }

  /**
   * Returns the verified gateway that the chain file names.
   *
   * @throws IOException if the file names no gateway, or a contract that fails verification
   */
  public static GatewayContract open(DeployedChain side) throws IOException {
    return find(side).orElseThrow(() -> new IOException(describeMissing(side.file())));
  }

  /**
   * Returns the verified gateway that the chain file names, or empty if the file names no gateway,
   * or a contract that fails verification.
   */
  public static Optional<GatewayContract> find(DeployedChain side) throws IOException {
    Optional<BridgeAddress> address = side.file().gateway();
    if (address.isEmpty()) {
      return Optional.empty();
    }
    ContractViews newest = ContractViews.latest(side.chain());
    GatewayReader reader = new GatewayReader(address.get());
    Optional<BridgeAddress> admin = newest.readIfImplemented(reader.admin());
    Optional<BridgeAddress> installer = newest.readIfImplemented(reader.installer());
    if (admin.isPresent() && installer.isPresent()) {
      for (CompiledContract build : ContractBuild.known("Gateway")) {
        byte[] code = creationCode(build.creation(), side.file(), admin.get().toHex());
        if (create2Address(installer.get().toHex(), code).equals(address.get())) {
          return Optional.of(new GatewayContract(side, reader, admin.get(), build));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns an error message, with a remedy, that explains why {@link #find} found no gateway. */
  static String describeMissing(ChainFile file) {
    return file.gateway()
        .map(address ->
            Eip55.checksummed(address)
                + " on "
                + file.label()
                + " is not this release's gateway for the file's Outbox: correct the chain file, or"
                + " run `mallard gateway deploy FILE --replace`")
        .orElse(
            "the file of "
                + file.label()
                + " names no gateway: any account can add one with `mallard gateway deploy FILE`");
  }

  /**
   * Returns a step that deploys a gateway with the wallet's account as its administrator. {@code
   * recorder} saves the updated chain file only after the gateway exists, so an interrupted run
   * leaves at most an unused contract.
   */
  public static Step installStep(WritableChain deployment, Recorder recorder) throws IOException {
    byte[] code = creationCode(deployment);
    Wallet wallet = deployment.wallet();
    return wallet.createOnce(
        "deploy the ERC-7786 gateway",
        wallet.creation("gateway", GatewayInstaller.BINARY, List.of(new DynamicBytes(code))),
        installer ->
            recorder.record(deployment.file().withGateway(create2Address(installer, code))));
  }

  /**
   * Deploys a gateway on a test network by running {@link #installStep}, and returns the updated
   * chain file.
   */
  public static ChainFile install(WritableChain deployment) throws IOException {
    List<ChainFile> installed = new ArrayList<>();
    Unrecorded.run(installStep(deployment, installed::add).work());
    return installed.getFirst();
  }

  /**
   * Returns a text that tells the user, before the gateway is deployed, which account will be its
   * administrator and what that account can do. The administrator cannot be changed later.
   */
  public static String describePermanent(WritableChain deployment) {
    return "the gateway's administrator is "
        + Eip55.checksummed(BridgeAddress.fromHex(deployment.wallet().address()))
        + "; it can only link each remote chain once, and keeps this role after a hand-over";
  }

  /** Returns the code, with its arguments, from which this gateway was created. */
  public byte[] creationCode() {
    return creationCode(build.creation(), side.file(), admin.toHex());
  }

  private static byte[] creationCode(WritableChain deployment) throws IOException {
    String build = ContractBuild.code(deployment.chain().profile().evmVersion(), Gateway.BINARY);
    return creationCode(build, deployment.file(), deployment.wallet().address());
  }

  private static byte[] creationCode(String build, ChainFile file, String admin) {
    return Numeric.hexStringToByteArray(
        build
            + FunctionEncoder.encodeConstructor(
                List.of(new Address(file.outbox().toHex()), new Address(admin))));
  }

  private static BridgeAddress create2Address(String installer, byte[] code) {
    return BridgeAddress.fromHex(
        ContractUtils.generateCreate2ContractAddress(installer, SALT, code));
  }

  /**
   * Returns whether this gateway is from before release 0.6.0. The messages that it sends lack gas
   * on a destination that has raised the cost of storage. The receiving gateway's build has no
   * effect on that.
   */
  public boolean isOutdated() {
    return OUTDATED_RELEASES.contains(build.compilation().release());
  }

  public RsmId chain() {
    return side.id();
  }

  public BridgeAddress address() {
    return reader.contract();
  }

  /**
   * Returns the account that may link this gateway with gateways on further chains, or empty once
   * that account has sealed the gateway, which permanently ends its role.
   */
  public Optional<BridgeAddress> admin() throws IOException {
    return readNewest(reader.isSealed()) ? Optional.empty() : Optional.of(admin);
  }

  /**
   * Returns whether the account is the gateway's administrator and can still link it with gateways
   * on further chains.
   */
  public boolean isAdministeredBy(Wallet account) throws IOException {
    return admin().equals(Optional.of(BridgeAddress.fromHex(account.address())));
  }

  /**
   * Returns the address of the gateway on another chain that this gateway is linked with, or empty
   * if there is no link.
   */
  public Optional<BridgeAddress> linked(RsmId other) throws IOException {
    BridgeAddress linked = readNewest(reader.links(BigInteger.valueOf(other.value())));
    return Optional.of(linked).filter(address -> !address.equals(BridgeAddress.ZERO));
  }

  /** Returns an account's prepaid credit for an application's messages, in wei. */
  public BigInteger credit(BridgeAddress account, BridgeAddress app) throws IOException {
    return readNewest(reader.credit(account, app));
  }

  /**
   * Returns a plan that deposits {@code wei} in the gateway as the payer's prepaid credit for the
   * fees of an application's messages.
   *
   * @throws IOException if {@code app} is neither a contract nor the payer's own address
   */
  public Plan planDeposit(Wallet payer, BridgeAddress app, BigInteger wei) throws IOException {
    if (!side.chain().hasCode(app.toHex()) && !isSame(app.toHex(), payer.address())) {
      throw new IOException(
          Eip55.checksummed(app)
              + " is not a contract on "
              + chainLabel(chain())
              + ": name the application that calls the gateway there");
    }
    Plan plan =
        planCall(
            payer,
            "deposit "
                + side.currency().exact(wei)
                + " as its credit for the messages of "
                + Eip55.checksummed(app),
            wei,
            EncodedCall.toGateway(
                address(), gateway -> gateway.deposit(app.toHex(), BigInteger.ZERO)));
    return plan.with(List.of(plan.steps().getFirst().paying("deposit " + wei + " " + app.toHex())));
  }

  /**
   * Returns a plan that withdraws all of the credit that the payer has prepaid for an application's
   * message fees.
   *
   * @throws IOException if the payer has no credit
   */
  public Plan planWithdrawal(Wallet payer, BridgeAddress app) throws IOException {
    BigInteger wei = credit(BridgeAddress.fromHex(payer.address()), app);
    String of = " for " + Eip55.checksummed(app);
    if (wei.signum() == 0) {
      throw new IOException(
          "account " + payer.address() + " has no credit" + of + " on " + chainLabel(chain()));
    }
    return planCall(
        payer,
        "withdraw its credit of " + side.currency().exact(wei) + of,
        BigInteger.ZERO,
        EncodedCall.toGateway(address(), gateway -> gateway.withdraw(app.toHex())));
  }

  /** Returns a plan that seals the gateway, which permanently ends the administrator's role. */
  public Plan planSeal(Wallet payer) {
    return planCall(
            payer,
            "seal the gateway permanently: no further chain can be linked",
            BigInteger.ZERO,
            EncodedCall.toGateway(address(), gateway -> gateway.seal()))
        .permanent("the gateway will have no administrator");
  }

  /**
   * Returns a plan that permanently links this gateway with another chain's gateway. Call it only
   * after {@link GatewayLink} has verified the other gateway.
   */
  Plan planLink(Wallet payer, GatewayContract other) {
    return planCall(
            payer,
            "link the gateway permanently with "
                + Eip55.checksummed(other.address())
                + " on "
                + chainLabel(other.chain()),
            BigInteger.ZERO,
            EncodedCall.toGateway(
                address(), gateway -> gateway.link(other.side.number(), other.address().toHex())))
        .permanent("the gateway's link with " + chainLabel(other.chain()) + " cannot be changed");
  }

  private Plan planCall(Wallet payer, String description, BigInteger wei, EncodedCall call) {
    Work act = payer.transaction(call, wei);
    return new Plan(payer, wei, List.of(new Step(description, act)));
  }

  DeployedChain side() {
    return side;
  }

  /** Calls a view at the newest block, even if the chain is pinned at another. */
  <T> T readNewest(View<T> view) throws IOException {
    return ContractViews.latest(side.chain()).read(view);
  }
}
