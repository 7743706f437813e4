package dev.mallard.testnet.harness.contract;

import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.code.Compilation;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Forger;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.utils.Numeric;

/** A token route's contract on an anvil chain, whose issuer is the chain's first account. */
public record TestRoute(WritableChain chain, RouteContract contract) implements AutoCloseable {
  /** The refund address of the transfers that {@link #transfer} sends. */
  public static final String HOLDER = "0x" + "b0".repeat(20);

  /**
   * Deploys a route without a guardian or a verifier, and lists it in the chain file.
   *
   * @param token zero for the native token or, with {@code ERC7802}, for a new token
   * @param decimals those of a new token
   */
  public static TestRoute deploy(Path file, RouteMode mode, BridgeAddress token, int decimals)
      throws IOException {
    return deploy(file, mode, token, decimals, TokenRoute.BINARY, List.of(Address.DEFAULT));
  }

  /** Like {@link #deploy}, with the contract of release 0.5.0. */
  public static TestRoute deploy050(Path file, RouteMode mode, BridgeAddress token, int decimals)
      throws IOException {
    var released = ContractBuild.find(new Compilation("0.5.0", "prague"), "TokenRoute");
    return deploy(file, mode, token, decimals, released.orElseThrow().creation(), List.of());
  }

  /** Deploys and lists a contract that can take over this one's token. */
  public TestRoute deploySuccessor(Path file) throws IOException {
    List<Address> predecessor = List.of(new Address(contract.address().toHex()));
    return deploy(file, custody().mode(), custody().token(), 0, TokenRoute.BINARY, predecessor);
  }

  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types.
  private static TestRoute deploy(
      Path file,
      RouteMode mode,
      BridgeAddress token,
      int decimals,
      String code,
      List<Address> predecessor)
      throws IOException {
    ChainFile known = ChainFile.read(file);
    ChainClient client = ChainClient.connect(known);
    Wallet issuer = Wallet.open(client, 0);
    var custody =
        new TokenRoute.Custody(
            BigInteger.valueOf(mode.code()),
            token.toHex(),
            BigInteger.valueOf(decimals),
            "Routed",
            "RT");
    List<Type> arguments =
        new ArrayList<>(
            List.of(
                new Address(known.outbox().toHex()),
                new Address(issuer.address()),
                Address.DEFAULT,
                Address.DEFAULT,
                custody));
    arguments.addAll(predecessor);
    BridgeAddress address = BridgeAddress.fromHex(client.deploy(issuer, code, arguments));
    ChainFile listed = known.with(known.applications().withRoute(address));
    listed.write(file);
    WritableChain chain = new WritableChain(listed, client, issuer);
    return new TestRoute(chain, new RouteContract(chain, address));
  }

  /**
   * Connects this contract to the route's contract on another chain, and opens it for transfers.
   * The rate limit is in base units of this chain's token.
   */
  public void link(TestRoute other, BigInteger capacity, BigInteger perSecond) throws IOException {
    linkClosed(other, capacity, perSecond);
    if (!contract.isOf050()) {
      send(BigInteger.ZERO, wrapper().setOpen(other.chain.number(), true));
    }
  }

  public void linkClosed(TestRoute other, BigInteger capacity, BigInteger perSecond)
      throws IOException {
    RouteCustody there = other.custody();
    send(
        BigInteger.ZERO,
        wrapper()
            .link(
                other.chain.number(),
                other.contract.address().toHex(),
                BigInteger.valueOf(there.decimals()),
                there.mode() == RouteMode.LOCK,
                capacity,
                perSecond));
  }

  public TokenRoute wrapper() {
    return contract.chain().load(TokenRoute::load, contract.address());
  }

  public RouteCustody custody() throws IOException {
    return contract.custody().orElseThrow();
  }

  /** Calls the route as its issuer. */
  public TransactionReceipt send(BigInteger wei, RemoteFunctionCall<?> call) throws IOException {
    Wallet issuer = Wallet.open(chain.chain(), 0); // Commands use the account's nonces too.
    return chain
        .chain()
        .transact(issuer, contract.address().toHex(), wei, call.encodeFunctionCall());
  }

  public long chainId() {
    return chain.id().value();
  }

  public BridgeAddress address() {
    return contract.address();
  }

  public BigInteger balanceOf(String account) throws IOException {
    return chain.balance(custody().token(), BridgeAddress.fromHex(account));
  }

  public void setRoles(BridgeAddress guardian, BridgeAddress verifier) throws IOException {
    String issuer = Accounts.address(0);
    send(BigInteger.ZERO, wrapper().setRoles(issuer, guardian.toHex(), verifier.toHex()));
  }

  /** Sends the issuer's tokens, and returns the message's index. */
  public BigInteger transfer(TestRoute to, String recipient, BigInteger amount) throws Exception {
    BigInteger fee = wrapper().quote(to.chain.number()).send();
    var call =
        wrapper()
            .send(to.chain.number(), recipient, amount, BigInteger.ZERO, HOLDER, BigInteger.ZERO);
    TransactionReceipt receipt = send(custody().isNative() ? fee.add(amount) : fee, call);
    return TokenRoute.getTransferSentEvents(receipt).getFirst().index;
  }

  /** Rejects a transfer from a source, whether or not the source has sent it. */
  public void reject(TestRoute source, BigInteger index, String recipient, BigInteger amount)
      throws Exception {
    BigInteger from = source.chain.number();
    send(
        wrapper().quoteRejection(from).send(),
        wrapper().reject(from, index, amount, HOLDER, recipient, BigInteger.ZERO));
  }

  /** Returns the payload of a transfer from this route to {@link Forger#ACCOUNT}. */
  public Bytes transferPayload(BigInteger amount) throws IOException {
    return Bytes.concatenate(
        Bytes.ofUnsignedLong(chainId()),
        Bytes.wrap(custody().token().toBytes()),
        terms(amount, Forger.ACCOUNT));
  }

  /** Returns the payload of a transfer's rejection. */
  public static Bytes rejectionPayload(BigInteger index, BigInteger amount, String recipient) {
    return Bytes.concatenate(Bytes.ofUnsignedLong(index.longValue()), terms(amount, recipient));
  }

  private static Bytes terms(BigInteger amount, String recipient) {
    return Bytes.concatenate(
        Bytes.wrap(Numeric.toBytesPadded(amount, 32)),
        Bytes.fromHexString(HOLDER),
        Bytes.fromHexString(recipient));
  }

  /**
   * Mints the route's own token without a matching transfer, which leaves the same state as a
   * forged payout.
   */
  public void mintUnbacked(BridgeAddress to, BigInteger amount) throws IOException {
    var mint =
        new Function(
            "crosschainMint", List.of(new Address(to.toHex()), new Uint256(amount)), List.of());
    callAs(contract.address(), custody().token(), FunctionEncoder.encode(mint));
  }

  /** Sends a transaction from any account of the route's chain. */
  public void callAs(BridgeAddress from, BridgeAddress to, String data) throws IOException {
    DevChain.sendAs(chain.chain(), from.toHex(), to.toHex(), data);
  }

  @Override
  public void close() {
    chain.close();
  }
}
