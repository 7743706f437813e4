package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;

import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.evm.client.WritableChain;
import dev.mallard.bridge.evm.deploy.ContractDeployment;
import dev.mallard.bridge.evm.deploy.RegistryRules;
import dev.mallard.bridge.evm.validator.Registration;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.localnet.ReleasedContracts;
import dev.mallard.testnet.localnet.chain.AnvilChain;
import dev.mallard.testnet.localnet.process.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.Contract;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * An anvil chain with instant finality, its administrator account, and one deployment at a time.
 */
public final class SetupChain implements AutoCloseable {
  private final URI url;
  private final Runnable stop;
  private final int account;
  public final BridgeKey validator =
      BridgeKey.generate(SignatureSchemes.fastest(), new SecureRandom());
  public final BigInteger id;
  public final ChainClient client;
  public final EvmNode rpc;
  public final Path path;
  public final String key;

  public SetupChain(Path folder, long id, int account) throws IOException {
    this(
        folder,
        id,
        account,
        AnvilChain.start(new RsmId(id), FreePorts.pick(1).getFirst(), 0, 2, folder));
  }

  private SetupChain(Path folder, long id, int account, AnvilChain anvil) throws IOException {
    this(folder, id, account, anvil.rpcUrl(), anvil::close);
  }

  /** Uses a running chain, which the caller stops. Only anvil supports {@link #advanceTime}. */
  public SetupChain(Path folder, long id, int account, URI url) throws IOException {
    this(folder, id, account, url, () -> {});
  }

  private SetupChain(Path folder, long id, int account, URI url, Runnable stop) throws IOException {
    this.id = BigInteger.valueOf(id);
    this.account = account;
    this.path = folder.resolve(id + ".toml");
    this.key = Accounts.keystore(folder, "admin" + id, account);
    this.url = url;
    this.stop = stop;
    this.rpc = new EvmNode(url);
    this.client = ChainClient.connect(url);
  }

  public URI rpcUrl() {
    return url;
  }

  /** Deletes the chain file, so that the next deployment starts from scratch. */
  public void reset() throws IOException {
    Files.deleteIfExists(path);
  }

  public String[] deployCommand(String... options) {
    return words("deploy", "--rpc=" + url, "--key", key, "--out=" + path, "--yes", options);
  }

  /** Deploys contracts of a major version, and registers one validator. */
  public void deploy(int version, String... options) throws Exception {
    deploy(ReleasedContracts.versionOf(version), options);
  }

  /** Deploys released or current contracts, and registers one validator. */
  public void deploy(ContractsVersion version, String... options) throws Exception {
    if (version.isOutdated()) {
      RegistryRules rules = RegistryRules.defaults(BigInteger.ONE);
      ReleasedContracts.deploy(version, plan(), client, admin(), rules, 4);
    }
    mallard(deployCommand(options)).succeeds();
    new Registration(file().registry(), admin(), validator.address())
        .planJoin(validator, endpoint(), BigInteger.TEN.pow(18))
        .remaining()
        .execute();
  }

  /**
   * Predicts the contract addresses of the next deployment, and writes and returns a chain file
   * with them.
   */
  public ChainFile plan() throws IOException {
    ChainFile file = ContractDeployment.predictChainFile(client, url, admin(), List.of());
    Files.writeString(path, file.toToml());
    return file;
  }

  /**
   * Deploys the version 1 contracts, but stops after the given number of them. A number below four
   * simulates an interrupted deployment.
   */
  public void beginVersion1(int contracts) throws IOException {
    ReleasedContracts.deploy(
        1, plan(), client, admin(), RegistryRules.defaults(BigInteger.ONE), contracts);
  }

  /**
   * Deploys only the given number of version 2.0 contracts, as an interrupted deployment by release
   * 0.2.0 would.
   */
  public void beginVersion20(int contracts) throws IOException {
    RegistryRules rules = RegistryRules.defaults(BigInteger.ONE);
    ReleasedContracts.deploy(
        ReleasedContracts.VERSION_2_0, plan(), client, admin(), rules, contracts);
  }

  /** Returns the validator's endpoint: anvil's own port, where a probe finds no bridge node. */
  public Endpoint endpoint() {
    return new Endpoint("127.0.0.1", url.getPort());
  }

  public ChainFile file() throws IOException {
    return ChainFile.read(path);
  }

  public Wallet admin() throws IOException {
    return Wallet.open(client, account);
  }

  public DeployedChain deployed() throws IOException {
    return new DeployedChain(file(), client);
  }

  public WritableChain chainEnd() throws IOException {
    return new WritableChain(file(), client, admin());
  }

  /** Sends a transaction as the administrator. */
  public void send(Contract to, RemoteFunctionCall<?> call) throws IOException {
    client.transact(admin(), to.getContractAddress(), BigInteger.ZERO, call.encodeFunctionCall());
  }

  public void advanceTime(Duration time) throws IOException {
    rpc.order("evm_increaseTime", time.toSeconds());
    rpc.order("anvil_mine", 1);
  }

  public void endEpoch() throws IOException {
    advanceTime(Duration.ofDays(7).plusMinutes(1));
    rpc.order("anvil_setBalance", validator.address().toHex(), "0xde0b6b3a7640000");
    String awake = registry().awake().encodeFunctionCall();
    client.transact(
        Wallet.open(client, new UnrecordedKey(validator)),
        file().registry().toHex(),
        BigInteger.ZERO,
        awake);
    send(registry(), registry().endEpoch());
  }

  /**
   * Delivers this chain's first outgoing entry to the Inbox of {@code to}, with a certificate
   * signed by this chain's single validator.
   */
  public void deliverFirst(SetupChain to) throws Exception {
    deliver(to, sent().subList(0, 1));
  }

  /** Delivers all waiting entries in one bundle. There must be at least one. */
  public TransactionReceipt deliverAll(SetupChain to) throws Exception {
    int delivered = to.inbox().stream(id).send().component1().intValueExact();
    return deliver(to, sent().stream().skip(delivered).toList());
  }

  private List<Outbox.SentEventResponse> sent() throws IOException {
    return client.logs(file().outbox().toHex(), Outbox.SENT_EVENT, 0).stream()
        .map(Outbox::getSentEventFromLog)
        .toList();
  }

  private TransactionReceipt deliver(SetupChain to, List<Outbox.SentEventResponse> bundle)
      throws Exception {
    BigInteger one = BigInteger.ONE;
    BigInteger sequence = to.inbox().stream(id).send().component2().add(one);
    byte[] header = new byte[Hash32.HASH_BYTES];
    var last = bundle.getLast();
    byte[] digest =
        to.inbox().attestationDigest(id, one, sequence, last.index, last.acc, header).send();
    byte[] signature = validator.sign(Hash32.of(digest)).compact().toArray();
    byte[] signers = {(byte) (signature[32] < 0 ? 0xc0 : 0x80)};
    signature[32] = (byte) (signature[32] & 0x7f);
    List<Inbox.Entry> entries =
        bundle.stream()
            .map(sent ->
                new Inbox.Entry(
                    sent.index,
                    sent.sender,
                    sent.recipient,
                    sent.gasLimit,
                    sent.flags,
                    sent.deadline,
                    sent.fee,
                    sent.payload))
            .toList();
    Inbox.Certificate certificate =
        new Inbox.Certificate(one, sequence, header, signers, signature);
    return to.client.transact(
        to.admin(),
        to.file().inbox().toHex(),
        BigInteger.ZERO,
        to.inbox().deliver(id, entries, certificate).encodeFunctionCall());
  }

  public Outbox outbox() throws IOException {
    return Outbox.load(
        file().outbox().toHex(), client.web3j(), client.reader(), new DefaultGasProvider());
  }

  public Inbox inbox() throws IOException {
    return Inbox.load(
        file().inbox().toHex(), client.web3j(), client.reader(), new DefaultGasProvider());
  }

  public StakeRegistry registry() throws IOException {
    return StakeRegistry.load(
        file().registry().toHex(), client.web3j(), client.reader(), new DefaultGasProvider());
  }

  public TokenBridge bridge() throws IOException {
    return TokenBridge.load(
        file().bridge().toHex(), client.web3j(), client.reader(), new DefaultGasProvider());
  }

  @Override
  public void close() {
    client.close();
    stop.run();
  }
}
