package dev.mallard.operations.algorand.client;

import dev.mallard.chain.Printable;
import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.AlgodInventory;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.CreatedApps;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.UnrecognizedNodeException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;

/**
 * An algod and its network, on which nothing needs to be deployed.
 *
 * @param network the genesis id, as printable text
 */
public record AlgodEndpoint(
    Algod algod, AlgodInventory inventory, String network, Bytes32 genesisHash) {
  private static final int NETWORK_CHARS_MAX = 64;

  /**
   * Connects to a URL from the command line.
   *
   * @throws UnrecognizedNodeException if no algod responds at the URL
   */
  public static AlgodEndpoint detect(URI url) throws IOException {
    try {
      return connect(url);
    } catch (AlgodException failed) {
      String message =
          failed.getMessage()
              + (failed instanceof AlgodException.Unauthorized
                  ? ": give --rpc-token-file with algod.token from algod's data folder"
                  : "");
      throw release(new AlgodInventory(url)).isPresent()
          ? new IOException(message, failed)
          : new UnrecognizedNodeException(message, failed);
    }
  }

  /**
   * Connects to the network that a chain file describes. Does not check the applications, so that
   * the account that pays for an unfinished deployment can still be funded.
   */
  public static AlgodEndpoint of(AlgorandChainFile file) throws IOException {
    AlgodEndpoint node;
    try {
      node = connect(file.rpc());
    } catch (AlgodException.Unauthorized refused) {
      throw new IOException(
          refused.getMessage()
              + ": write http://token:TOKEN@HOST:PORT into the .rpc file beside the file of chain "
              + file.id(),
          refused);
    }
    if (!node.genesisHash().equals(file.genesisHash())) {
      throw new IOException(
          ("the RPC in the file of chain " + file.id())
              + (" serves another network, " + node.network() + ": correct it"));
    }
    return node;
  }

  private static AlgodEndpoint connect(URI url) throws AlgodException {
    Algod algod = new Algod(url, "");
    TransactionParams params = algod.transactionParams();
    return new AlgodEndpoint(
        algod,
        new AlgodInventory(url),
        Printable.cut(Printable.of(params.genesisId()), NETWORK_CHARS_MAX),
        params.genesisHash());
  }

  /** Returns algod's release, or empty if a gateway hides it. */
  public Optional<String> release() {
    return release(inventory);
  }

  private static Optional<String> release(AlgodInventory inventory) {
    try {
      return Optional.of(inventory.release());
    } catch (AlgodException unknown) {
      return Optional.empty();
    }
  }

  /** Returns a reader of applications that have not been verified. */
  public BridgeReader reader(BridgeApps apps) {
    return new BridgeReader(algod, apps);
  }

  /**
   * Reads the applications that an administrator has created, to find those of an interrupted
   * deployment with the given settings.
   */
  public CreatedApps createdBy(Address admin, AppSettings settings) throws IOException {
    return new CreatedApps(inventory.createdBy(admin), admin, settings);
  }

  public boolean hasAsset(long id) throws IOException {
    return algod.asset(id).isPresent();
  }

  /** Returns algod's URL for messages, without credentials. */
  public String algodName() {
    return algod.name();
  }

  public AlgorandWallet wallet(AccountKey key) throws IOException {
    return AlgorandWallet.of(algod, genesisHash, key).withAuthorizer();
  }

  /** Returns the current transaction parameters, and fails if they are for another network. */
  public TransactionParams params() throws IOException {
    TransactionParams params = algod.transactionParams();
    if (!params.genesisHash().equals(genesisHash)) {
      throw new IOException("algod at " + algod.name() + " is no longer on the network " + network);
    }
    return params;
  }

  /**
   * Returns the microALGO that a group without inner transactions needs: its payments, what it adds
   * to the minimum balance, and its fees.
   */
  public static long cost(List<Transaction> calls, TransactionParams params) {
    Group group = new Group(calls, params);
    long congestionFee = group.congestionFees().stream().mapToLong(Long::longValue).sum();
    return Math.max(group.minFee(), congestionFee)
        + calls.stream().mapToLong(Transaction::balanceNeeded).sum();
  }

  /**
   * Returns the microALGO by which an account is below its minimum balance, as an unfunded account
   * is.
   */
  public long shortfall(Address address) throws AlgodException {
    Account account = algod.account(address);
    return Math.max(0, account.minBalance() - account.amount());
  }
}
