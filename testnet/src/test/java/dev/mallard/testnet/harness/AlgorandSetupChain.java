package dev.mallard.testnet.harness;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.plan.Deployer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.RegistryClient;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.port.AlgorandDeployment;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/** A deployment on a development algod, with its chain file and its administrator's keystore. */
public final class AlgorandSetupChain {
  public static final long ALGO = 1_000_000;
  public static final int PLACES = 10;
  private static final long DAY = Duration.ofDays(1).toSeconds();

  public final Path path;
  public final String key;
  public final AlgorandChain chain;
  public final AlgorandDeployment view;
  public final AlgorandWallet admin;

  /**
   * Deploys with a test account as the administrator. An epoch needs a total stake of at least 2
   * ALGO.
   */
  public AlgorandSetupChain(DevAlgod node, Path folder, long id, int account) throws IOException {
    this(node, folder, id, account, Generation.CURRENT);
  }

  public AlgorandSetupChain(DevAlgod node, Path folder, long id, int account, Generation generation)
      throws IOException {
    Algod algod = node.client();
    admin = AlgorandWallet.of(algod, algod.genesisHash(), new UnrecordedKey(Accounts.key(account)));
    node.fund(admin.address(), 500 * ALGO);
    long round = algod.status().lastRound();
    RegistryRules rules = new RegistryRules(ALGO, PLACES, 10, DAY, 30 * DAY, DAY, 0, 2 * ALGO);
    BridgeApps apps =
        new Deployer(algod, admin.signer())
            .deploy(generation, new AppSettings(new RsmId(id), admin.address(), DAY, 20, rules));
    AlgorandChainFile file =
        new AlgorandChainFile(
            new RsmId(id),
            TokenUrl.with(node.url(), node.token()),
            algod.genesisHash(),
            apps,
            round,
            ChainListing.NONE);
    path = folder.resolve(id + ".toml");
    file.write(path);
    key = Accounts.keystore(folder, "admin" + id, account);
    chain = AlgorandChain.connect(file);
    view = new AlgorandDeployment(chain);
  }

  /**
   * Starts an algod, and moves its clock to the current time, at which anvil's clock also begins.
   */
  public static DevAlgod startAlgod(Path folder) throws IOException {
    DevAlgod node = DevAlgod.start(Files.createDirectories(folder));
    node.makeBlock();
    Instant newest = node.client().block(node.client().status().lastRound()).timestamp();
    node.advanceTime(Duration.between(newest, Instant.now()).abs());
    return node;
  }

  public RsmId id() {
    return chain.id();
  }

  /** Bonds whole ALGO for a new bridge key. */
  public BridgeKey register(long stake) throws IOException {
    return register(BridgeKey.generate(SignatureSchemes.fastest(), new SecureRandom()), stake);
  }

  public BridgeKey register(BridgeKey validator, long stake) throws IOException {
    // Register algod's own port as the validator's endpoint. A command that checks the endpoint
    // then finds no bridge node there.
    String endpoint = "127.0.0.1:" + chain.file().rpc().getPort();
    RegistryClient registry = chain.apps().registry();
    Bytes proof =
        validator.sign(registry.keyProofText(id(), admin.address(), validator.address())).compact();
    send(registry.register(admin.signer(), validator.address(), stake * ALGO, endpoint, proof));
    return validator;
  }

  /** Begins the first epoch with one new validator. */
  public BridgeKey activate() throws IOException {
    BridgeKey validator = register(2);
    send(List.of(chain.apps().registry().admit(admin.signer(), validator.address())));
    send(chain.apps().registry().activate(admin.signer(), 1, 2 * ALGO));
    return validator;
  }

  /** Opens a stream without the checks of {@code mallard connect}. */
  public void open(RsmId remote, BridgeAddress outbox, BridgeAddress inbox) throws IOException {
    send(
        chain
            .apps()
            .outbox()
            .open(
                admin.signer(),
                new OutboxClient.Route(remote, outbox, inbox, BundleLimits.V1, 550_000, 200_000)));
  }

  public StreamBox stream(RsmId remote) throws IOException {
    return chain.reader().stream(remote).orElseThrow().value();
  }

  public void send(List<Transaction> calls) throws IOException {
    Unrecorded.run(admin.group(chain.apps(), calls));
  }
}
