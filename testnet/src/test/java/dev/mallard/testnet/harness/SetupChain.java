package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Inbox;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * A chain on which an administrator deploys with {@code mallard deploy}, one deployment at a time,
 * and on which one validator signs. The contracts are those that the chain file names at present.
 */
public final class SetupChain extends BridgedChain {
  public final BridgeKey validator;

  /** The administrator's keystore. */
  public final String key;

  /** Starts anvil with instant finality. The test account is the administrator. */
  public SetupChain(Path folder, long id, int account) throws IOException {
    this(DevChain.start(folder, id, 0, 2), folder.resolve(id + ".toml"), account);
  }

  /** Uses a running chain, which the caller stops. */
  public SetupChain(Path folder, long id, int account, URI url) throws IOException {
    this(connect(id, url, () -> {}), folder.resolve(id + ".toml"), account);
  }

  private SetupChain(DevChain chain, Path path, int account) throws IOException {
    super(chain, account, path, () -> assertDoesNotThrow(() -> ChainFile.read(path)), chain::close);
    this.validator = BridgeKey.generate(SignatureSchemes.fastest(), new SecureRandom());
    this.key = Accounts.keystore(path.getParent(), "admin" + id, account);
  }

  /** Uses a deployment of test account 0 on a chain that the caller stops. */
  SetupChain(BridgedChain deployed, BridgeKey validator) throws IOException {
    ChainFile file = deployed.file();
    super(deployed, 0, deployed.path, () -> file, () -> {});
    this.validator = validator;
    this.key = Accounts.keystore(path.getParent(), 0);
  }

  /** Deletes the chain file, so that the next deployment starts from scratch. */
  public void forgetDeployment() throws IOException {
    Files.deleteIfExists(path);
  }

  public String[] deployCommand(String... options) {
    return words("deploy", "--rpc=" + rpcUrl(), "--key", key, "--out=" + path, "--yes", options);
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
    join(admin(), validator, endpoint().port(), Accounts.tokens(1));
  }

  /**
   * Predicts the contract addresses of the next deployment, and writes and returns a chain file
   * with them.
   */
  public ChainFile plan() throws IOException {
    ChainFile file = ContractDeployment.predictChainFile(client, rpcUrl(), admin(), List.of());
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

  /**
   * Returns the validator's endpoint. It is anvil's own port, so a command that checks the endpoint
   * finds no bridge node there.
   */
  public Endpoint endpoint() {
    return new Endpoint("127.0.0.1", rpcUrl().getPort());
  }

  public DeployedChain deployed() throws IOException {
    return new DeployedChain(file(), client);
  }

  public WritableChain chainEnd() throws IOException {
    return new WritableChain(file(), client, admin());
  }

  public void endEpoch() throws IOException {
    advanceTime(Duration.ofDays(7).plusMinutes(1));
    setBalance(validator.address().toHex(), Accounts.tokens(1));
    send(validator, registry(), registry().awake());
    send(registry(), registry().endEpoch());
  }

  /**
   * Delivers this chain's first outgoing entry to the Inbox of {@code to}, with a certificate
   * signed by this chain's single validator.
   */
  public void deliverFirst(SetupChain to) throws Exception {
    deliver(to, sent(to).subList(0, 1));
  }

  /** Delivers all waiting entries in one bundle. There must be at least one. */
  public TransactionReceipt deliverAll(SetupChain to) throws Exception {
    return deliver(to, forger(to).pending());
  }

  /**
   * Returns a {@link Forger} that certifies this chain's stream to the given chain with the
   * validator's key.
   */
  public Forger forger(SetupChain to) {
    return new Forger(this, to, List.of(validator));
  }

  private TransactionReceipt deliver(SetupChain to, List<Inbox.Entry> bundle) throws Exception {
    return to.send(to.inbox(), forger(to).certifyNext(bundle, Hash32.ZERO));
  }
}
