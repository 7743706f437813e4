package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;

/** A deployment on Algorand, and the algod through which it is read. It holds nothing to close. */
public record AlgorandChain(AlgorandChainFile file, Algod algod) {
  /** The unit of Algorand's native token. */
  public static final Currency ALGO = new Currency("ALGO", 6);

  /** Connects to the file's algod, and verifies the network, the programs and the chain id. */
  public static AlgorandChain connect(AlgorandChainFile file) throws IOException {
    return connect(file, new Algod(file.rpc(), ""));
  }

  /** Like {@link #connect(AlgorandChainFile)}, with a client that has its own time limits. */
  public static AlgorandChain connect(AlgorandChainFile file, Algod algod) throws IOException {
    AlgorandChain chain = new AlgorandChain(file, algod);
    try {
      chain.verify();
    } catch (AlgodException.Unauthorized refused) {
      throw new IOException(
          refused.getMessage()
              + ": write http://token:TOKEN@HOST:PORT into a file beside the file of chain "
              + file.id()
              + ", with the same name and the ending .rpc; in node.toml, write it into chain.algod-urls",
          refused);
    }
    return chain;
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
   * Fails unless the account is the administrator. The error gives the call, for an administrator
   * that is an application.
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
    return algod.block(algod.status().lastRound()).timestamp();
  }

  private void verify() throws IOException {
    Bytes32 genesisHash = algod.genesisHash();
    if (!genesisHash.equals(file.genesisHash())) {
      throw new IOException(
          ("algod at " + algod.name() + " is not on the network of chain " + id())
              + (": its genesis hash is " + genesisHash.toBase64String())
              + (", not " + file.genesisHash().toBase64String()));
    }
    if (!deployedApps().equals(Optional.of(apps()))) {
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

  private Optional<BridgeApps> deployedApps() throws AlgodException {
    try {
      return BridgeReader.find(algod, apps().outbox().id());
    } catch (AlgodException.NotFound absent) {
      return Optional.empty();
    }
  }
}
