package dev.mallard.evm.gateway;

import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.askAddress;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.config.Eip55;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.GatewayInstaller;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ContractBuild;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.crypto.ContractUtils;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.utils.Numeric;

/**
 * A chain's ERC-7786 gateway, verified: its CREATE2 address shows that a release's creation code
 * made it, for the chain file's Outbox.
 */
public final class GatewayContract {
  private static final long DEPLOY_GAS = 2_900_000;
  private static final long CALL_GAS = 70_000;
  private static final byte[] SALT = new byte[32];

  private final DeployedChain side;
  private final Gateway contract;
  private final BridgeAddress admin;

  /** Learns where a new gateway is. */
  @FunctionalInterface
  public interface Recorder {
    /** Keeps the chain file that names it. */
    void record(ChainFile file) throws IOException;
  }

  private GatewayContract(DeployedChain side, Gateway contract, BridgeAddress admin) {
    this.side = side;
    this.contract = contract;
    this.admin = admin;
  }

  /**
   * The gateway that a chain file names.
   *
   * @throws IOException if it names none, or another contract
   */
  public static GatewayContract open(DeployedChain side) throws IOException {
    return find(side).orElseThrow(() -> new IOException(absence(side.file())));
  }

  /** The same; empty if the file names none, or another contract. */
  public static Optional<GatewayContract> find(DeployedChain side) throws IOException {
    Optional<BridgeAddress> address = side.file().gateway();
    if (address.isEmpty()) {
      return Optional.empty();
    }
    ChainClient chain = side.chain();
    Gateway contract = chain.load(Gateway::load, address.get().toHex());
    Optional<BridgeAddress> admin =
        ContractViews.address(chain, address.get().toHex(), contract.admin());
    Optional<BridgeAddress> installer =
        ContractViews.address(chain, address.get().toHex(), contract.installer());
    if (admin.isPresent() && installer.isPresent()) {
      for (String build : GatewayBuilds.all()) {
        byte[] code = creationCode(build, side.file(), admin.get().toHex());
        if (place(installer.get().toHex(), code).equals(address.get())) {
          return Optional.of(new GatewayContract(side, contract, admin.get()));
        }
      }
    }
    return Optional.empty();
  }

  /** Why {@link #find} found none, with the remedy. */
  static String absence(ChainFile file) {
    return file.gateway()
        .map(address ->
            Eip55.checksummed(address)
                + " on chain "
                + file.id()
                + " is not this release's gateway for the file's Outbox: correct the chain file, or run"
                + " `mallard gateway deploy FILE --replace`")
        .orElse(
            "the file of chain "
                + file.id()
                + " names no gateway: any account can add one with `mallard gateway deploy FILE`");
  }

  /**
   * Deploys a gateway that the account administers. The recorder hears of it only once it exists,
   * so an interrupted run leaves at most an unused contract.
   */
  public static Step installation(ChainEnd end, Recorder recorder) {
    return new Step("deploy the ERC-7786 gateway", DEPLOY_GAS, () -> recorder.record(install(end)));
  }

  /** The same at once; the chain file that names it. */
  public static ChainFile install(ChainEnd end) throws IOException {
    ChainClient chain = end.chain();
    String build = ContractBuild.code(chain.profile().evmVersion(), Gateway.BINARY);
    byte[] code = creationCode(build, end.file(), end.admin().address());
    String installer =
        chain.deploy(end.admin(), GatewayInstaller.BINARY, List.of(new DynamicBytes(code)));
    return end.file().withGateway(place(installer, code));
  }

  /** What an installation fixes, in words. */
  public static String describePermanent(ChainEnd end) {
    return "the gateway's administrator is "
        + Eip55.checksummed(BridgeAddress.fromHex(end.admin().address()))
        + "; it can only link each other chain once, also after a hand-over";
  }

  private static byte[] creationCode(String build, ChainFile file, String admin) {
    return Numeric.hexStringToByteArray(
        build
            + FunctionEncoder.encodeConstructor(
                List.of(new Address(file.outbox().toHex()), new Address(admin))));
  }

  private static BridgeAddress place(String installer, byte[] code) {
    return BridgeAddress.fromHex(
        ContractUtils.generateCreate2ContractAddress(installer, SALT, code));
  }

  /** Its chain. */
  public RsmId chain() {
    return side.id();
  }

  /** Where it is. */
  public BridgeAddress address() {
    return BridgeAddress.fromHex(contract.getContractAddress());
  }

  /** The account that may link further chains; empty once the gateway is sealed. */
  public Optional<BridgeAddress> admin() throws IOException {
    return ask(contract.isSealed()) ? Optional.empty() : Optional.of(admin);
  }

  /** Whether the account may link further chains. */
  public boolean isAdministeredBy(Wallet account) throws IOException {
    return admin().equals(Optional.of(BridgeAddress.fromHex(account.address())));
  }

  /** The gateway that is linked for another chain. */
  Optional<BridgeAddress> linked(RsmId other) throws IOException {
    BridgeAddress linked = askAddress(contract.links(BigInteger.valueOf(other.value())));
    return Optional.of(linked).filter(address -> !address.equals(BridgeAddress.ZERO));
  }

  /** An account's credit for an application, in wei. */
  public BigInteger credit(BridgeAddress account, BridgeAddress app) throws IOException {
    return ask(contract.credit(account.toHex(), app.toHex()));
  }

  /**
   * Adds to the payer's credit for an application.
   *
   * @throws IOException if that is neither a contract nor the payer
   */
  public TransactionPlan deposit(Wallet payer, BridgeAddress app, BigInteger wei)
      throws IOException {
    if (!side.chain().hasCode(app.toHex()) && !isSame(app.toHex(), payer.address())) {
      throw new IOException(
          Eip55.checksummed(app)
              + " is no contract on chain "
              + chain()
              + ": name the application that calls the gateway there");
    }
    return work(
        payer,
        "deposit " + wei + " wei as its credit for the messages of " + Eip55.checksummed(app),
        wei,
        contract.deposit(app.toHex(), BigInteger.ZERO));
  }

  /**
   * Pays the account its credit for an application.
   *
   * @throws IOException if it has none
   */
  public TransactionPlan withdrawal(Wallet payer, BridgeAddress app) throws IOException {
    BigInteger wei = credit(BridgeAddress.fromHex(payer.address()), app);
    String of = " for " + Eip55.checksummed(app);
    if (wei.signum() == 0) {
      throw new IOException(
          "account " + payer.address() + " has no credit" + of + " on chain " + chain());
    }
    return work(
        payer,
        "withdraw its credit of " + wei + " wei" + of,
        BigInteger.ZERO,
        contract.withdraw(app.toHex()));
  }

  /** Ends the administrator's role. */
  public TransactionPlan sealing(Wallet payer) {
    return work(
        payer,
        "seal the gateway permanently: no further chain can be linked",
        BigInteger.ZERO,
        contract.seal());
  }

  /** Only after {@link GatewayLink} has verified the other one. */
  TransactionPlan linking(Wallet payer, GatewayContract other) {
    return work(
        payer,
        "link the gateway permanently with "
            + Eip55.checksummed(other.address())
            + " on chain "
            + other.chain(),
        BigInteger.ZERO,
        contract.link(other.side.number(), other.address().toHex()));
  }

  private TransactionPlan work(
      Wallet payer, String what, BigInteger wei, RemoteFunctionCall<?> call) {
    Step.Act act = () -> payer.send(contract, wei, call);
    return new TransactionPlan(payer, wei, List.of(new Step(what, CALL_GAS, act)));
  }

  DeployedChain side() {
    return side;
  }

  Gateway wrapper() {
    return contract;
  }
}
