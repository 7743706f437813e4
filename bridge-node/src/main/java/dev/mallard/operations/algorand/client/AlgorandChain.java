package dev.mallard.operations.algorand.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.BoxScan;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.algod.NodeStatus;
import dev.mallard.chain.algorand.internal.algod.PendingTransaction;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.RoundReader;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.read.AlgodPool;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.registry.RegistryReader;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;

/**
 * A deployment on Algorand, and the algod through which use cases read it. It holds nothing to
 * close.
 */
public record AlgorandChain(AlgorandChainFile file, Algod algod) {
  /** The unit of Algorand's native token. */
  public static final Currency ALGO = new Currency("ALGO", 6);

  private static final Duration THIRD_PARTY_TIMEOUT = Duration.ofSeconds(5);
  private static final int ROUND_ATTEMPTS_MAX = 5;

  /** Connects to the file's algod, and verifies the network, the programs and the chain id. */
  public static AlgorandChain connect(AlgorandChainFile file) throws IOException {
    return unverified(file, Access.COMMAND).verified();
  }

  /**
   * Creates an instance without sending a request. Its algod client has a short timeout if it
   * serves REST clients, and otherwise retries as a command needs.
   */
  public static AlgorandChain unverified(AlgorandChainFile file, Access access) {
    return new AlgorandChain(file, client(file.rpc(), access));
  }

  /** Finds a deployment by its Inbox or StakeRegistry, on the network of the algod at the URL. */
  public static AlgorandChain locate(RsmId id, URI url, Access access, BridgeAddress address)
      throws IOException {
    Algod algod = client(url, access);
    long application =
        ShortAddresses.applicationId(address)
            .orElseThrow(() -> new IOException(address + " is no application's address"));
    BridgeApps apps =
        BridgeReader.findByMember(algod, application)
            .orElseThrow(() ->
                new IOException(
                    ("application " + application + " at " + algod.name())
                        + " is no Inbox or StakeRegistry that this release serves"));
    return new AlgorandChain(
        new AlgorandChainFile(id, url, algod.genesisHash(), apps, 0, ChainListing.NONE), algod);
  }

  private static Algod client(URI url, Access access) {
    return switch (access) {
      case COMMAND -> new Algod(url, "");
      case THIRD_PARTIES -> new Algod(url, "", THIRD_PARTY_TIMEOUT);
    };
  }

  /**
   * Returns this chain, or fails unless the network, the programs and the chain id are the file's.
   */
  public AlgorandChain verified() throws IOException {
    try {
      verify();
    } catch (AlgodException.Unauthorized refused) {
      throw new IOException(
          refused.getMessage()
              + ": write http://token:TOKEN@HOST:PORT into a file beside the file of chain "
              + file.id()
              + ", with the same name and the ending .rpc; in node.toml, write it into chain.algod-urls",
          refused);
    }
    return this;
  }

  public RsmId id() {
    return file.id();
  }

  public BridgeApps apps() {
    return file.apps();
  }

  public BridgeReader reader() {
    return new BridgeReader(algod, apps());
  }

  /**
   * Fails unless the account is the administrator. The error spells out the call, in case the
   * administrator is an application that must make it.
   */
  public void requireAdmin(Address account, long application, String call) throws IOException {
    Address admin = reader().globals().admin();
    if (!admin.equals(account)) {
      throw new IOException(
          ("the administrator of " + file.label() + " is " + admin)
              + (": give its keystore with --key, use --export, or have it call application "
                  + application)
              + (" with " + call));
    }
  }

  /** Returns the version and the weaknesses of a deployment's programs, if they have any. */
  public static Optional<OldContracts> oldContracts(BridgeReader.Globals globals) {
    return globals
        .generation()
        .flatMap(programs -> OldContracts.of(programs.name(), programs.weaknesses()));
  }

  /** Finds the deployment's TokenBridge, with one request. */
  public TokenReader tokens() throws IOException {
    return TokenReader.of(reader());
  }

  /** Returns the account that the key controls on this network. */
  public AlgorandWallet wallet(AccountKey key) {
    return AlgorandWallet.of(algod, file.genesisHash(), key);
  }

  /** Returns the last block's time, which is the time that applications see. */
  public Instant time() throws IOException {
    return timeOf(status().lastRound());
  }

  public Instant timeOf(long round) throws IOException {
    return algod.block(round).timestamp();
  }

  /** Returns algod's URL for messages, without credentials. */
  public String algodName() {
    return algod.name();
  }

  public NodeStatus status() throws IOException {
    return algod.status();
  }

  /** Returns the network's current fees and its genesis id, for estimates and descriptions. */
  public TransactionParams params() throws IOException {
    return algod.transactionParams();
  }

  /** Returns a block, or empty if algod has pruned it or has not reached it. */
  public Optional<Block> block(long round) throws IOException {
    try {
      return Optional.of(algod.block(round));
    } catch (AlgodException.NotFound pruned) {
      return Optional.empty();
    }
  }

  /** Returns an executed transaction. Algod finds it by its id for only 1,000 rounds. */
  public Optional<ExecutedTransaction> confirmed(TransactionId id) throws IOException {
    try {
      PendingTransaction found = algod.pendingTransaction(id);
      return found.confirmedRound() == 0 ? Optional.empty() : Optional.of(found.transaction());
    } catch (AlgodException.NotFound unknown) {
      return Optional.empty();
    }
  }

  public boolean hasApplication(long id) throws IOException {
    try {
      var _ = algod.application(id);
      return true;
    } catch (AlgodException.NotFound absent) {
      return false;
    }
  }

  /** Reads the current validator set with its endpoints, as a node reads its own chain's. */
  public Registry registry() throws IOException {
    AlgodPool pool =
        new AlgodPool(id(), file.genesisHash(), List.of(algod), InstantSource.system());
    return new RegistryReader(new BridgeState(pool, apps())).read();
  }

  /** Returns a reader of the boxes after a round. Use it within {@link #inOneRound}. */
  public RoundReader at(long round) {
    return new RoundReader(new BoxScan(file.rpc()), apps(), round);
  }

  /**
   * Runs reads that must all see one round, and starts them again if algod drops that round's state
   * before they end. Each attempt of {@code read} must choose its round afresh.
   */
  public <T> T inOneRound(ReadLimit.Read<T> read) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return read.run();
      } catch (AlgodException.Rejected dropped) {
        if (attempt == ROUND_ATTEMPTS_MAX) {
          throw new IOException(
              ("could not read one round of "
                      + chainLabel(id())
                      + " in "
                      + ROUND_ATTEMPTS_MAX
                      + " attempts (")
                  + (dropped.getMessage() + "): use a faster algod, or raise its MaxAcctLookback"),
              dropped);
        }
      }
    }
  }

  private void verify() throws IOException {
    Bytes32 genesisHash = algod.genesisHash();
    if (!genesisHash.equals(file.genesisHash())) {
      throw new IOException(
          ("algod at " + algod.name() + " is not on the network of chain " + id())
              + (": its genesis hash is " + genesisHash.toBase64String())
              + (", not " + file.genesisHash().toBase64String()));
    }
    if (!isDeployed()) {
      throw new IOException(
          ("the applications of " + file.label() + " are not one complete deployment")
              + " that this release serves: check their ids, that algod is in sync, and that no newer release deployed them");
    }
    RsmId deployed = reader().globals().settings().chain();
    if (!deployed.equals(id())) {
      throw new IOException(
          ("Outbox " + apps().outbox().id() + " belongs to chain " + deployed)
              + (", not " + id() + ": correct the id"));
    }
  }

  private boolean isDeployed() throws AlgodException {
    try {
      return reader().isComplete();
    } catch (AlgodException.NotFound absent) {
      return false;
    }
  }
}
