package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.plan.Plan.Ready;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Ed25519Signer;
import dev.mallard.chain.algorand.internal.transactions.KeylessSigner;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.Ed25519Key;
import dev.mallard.keys.ExportAccount;
import dev.mallard.keys.RekeyedAccount;
import dev.mallard.keys.RemoteKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.keys.WalletAccount;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.operations.flow.send.TransactionPort;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;

/**
 * An account that signs only for the network with the given genesis hash.
 *
 * @param maySendUnrecorded whether its key is an {@link UnrecordedKey}
 * @param history what earlier runs of the command have sent from it; empty until {@link #resolving}
 *     has read that
 */
public record AlgorandWallet(
    Algod algod,
    Bytes32 genesisHash,
    Signer signer,
    boolean maySendUnrecorded,
    AccountHistory history) {
  /**
   * The placeholder signer for a key that has no Algorand account. Its address holds no role, and
   * plans that it should pay for fail.
   */
  private static final Signer NO_ACCOUNT =
      new KeylessSigner(new Address(Sha512t256.hash("no account")));

  private static final String NO_ACCOUNT_REASON =
      "--account names an EVM account, which cannot sign on Algorand";

  /**
   * Creates a wallet that sends only through a command's executor, which records each transaction.
   */
  public AlgorandWallet(Algod algod, Bytes32 genesisHash, Signer signer) {
    this(algod, genesisHash, signer, /* maySendUnrecorded= */ false, AccountHistory.NONE);
  }

  /** Returns a key's address, or fails if it has no Algorand account. */
  public static Address requireAddress(AccountKey key) throws IOException {
    Signer signer = signerOf(key);
    if (signer.equals(NO_ACCOUNT)) {
      throw new IOException(NO_ACCOUNT_REASON);
    }
    return signer.address();
  }

  /** Returns the account that a key acts as. */
  public static AlgorandWallet of(Algod algod, Bytes32 genesisHash, AccountKey key) {
    return new AlgorandWallet(
        algod, genesisHash, signerOf(key), key instanceof UnrecordedKey, AccountHistory.NONE);
  }

  /** Returns a key's signer. A secp256k1 key signs through a logic signature ([AVM-1]). */
  public static Signer signerOf(AccountKey key) {
    return switch (key) {
      case BridgeKey own ->
          BridgeKeyAccount.signer(own.address(), text -> own.sign(text).compact());
      case Ed25519Key own -> new Ed25519Signer(own.publicKey(), own::sign);
      case RekeyedAccount(String address, AccountKey authorizer) ->
          signerOf(authorizer).signingFor(Address.parse(address));
      case UnrecordedKey unrecorded -> signerOf(unrecorded.key());
      case RemoteKey remote ->
          BridgeKeyAccount.signer(remote.address(), text -> remote.sign(text).compact());
      case ExportAccount.Algorand(String address) -> new KeylessSigner(Address.parse(address));
      case WalletAccount _, ExportAccount.Safe _ -> NO_ACCOUNT;
    };
  }

  /**
   * Finishes the pending transactions that interrupted runs of the command have sent from this
   * account, and returns this wallet with their history.
   */
  public AlgorandWallet resolving(EarlierRuns earlier) throws IOException {
    AccountHistory sent = earlier.resolve(new AlgorandTransactions(this));
    return new AlgorandWallet(algod, genesisHash, signer, maySendUnrecorded, sent);
  }

  /** Returns whether this account's transactions are exported unsigned. */
  public boolean isExported() {
    return !isReadOnly() && signer.authorizer() instanceof KeylessSigner;
  }

  /**
   * Returns this wallet unchanged, unless its transactions are exported unsigned. Then it reads
   * from the chain which address signs for the account, which may have been rekeyed.
   */
  public AlgorandWallet withAuthorizer() throws IOException {
    if (!isExported()) {
      return this;
    }
    Address authorizer = account().rekeyedTo().orElse(address());
    return new AlgorandWallet(
        algod, genesisHash, new KeylessSigner(authorizer).signingFor(address()));
  }

  /** Returns whether the wallet has no account, so that its address must not be shown. */
  public boolean isReadOnly() {
    return signer.equals(NO_ACCOUNT);
  }

  public Address address() {
    return signer.address();
  }

  /** Reads the account's balance and its authorizer. */
  public Account account() throws IOException {
    return algod.account(address());
  }

  /**
   * Returns the planner of this account's groups. It can add calls for more opcode budget and
   * references only if the bridge's applications are given, because those are calls of the Inbox.
   */
  GroupPlanner planner(Optional<BridgeApps> apps) {
    return apps.map(called -> new BridgeCaller(algod, called).planner(signer))
        .orElseGet(() -> new GroupPlanner(algod, signer));
  }

  /**
   * Returns the microALGO that the account has above its minimum balance. Fails if the key cannot
   * sign for it, so that a plan fails before it is shown.
   */
  public long spendable() throws IOException {
    Account state = account();
    Optional<String> obstacle = signingObstacle(state);
    if (obstacle.isPresent()) {
      throw new IOException(obstacle.get());
    }
    return state.spendable();
  }

  /**
   * Returns a plan that this account pays for.
   *
   * @param chain the chain's id, or its network's name if it has no id yet
   */
  public Plan plan(String chain, List<Step> steps) {
    return new Plan(new Payer(chain, this), BigInteger.ZERO, steps);
  }

  private record Payer(String chain, AlgorandWallet wallet) implements TransactionPort.Payer {
    @Override
    public TransactionPort<?> port() {
      return new AlgorandTransactions(wallet);
    }

    @Override
    public Plan.Estimate estimate(BigInteger microAlgos, BigInteger sent) throws IOException {
      return new Plan.Estimate(
          chain,
          wallet.address().toString(),
          sent,
          microAlgos,
          BigInteger.valueOf(wallet.spendable()),
          AlgorandChain.ALGO,
          /* mayIncludeDeposits= */ true);
    }

    @Override
    public IOException explain(Step step, IOException failure) {
      return switch (failure) {
        case AlgodException.Rejected _ ->
            new IOException(
                "could not " + step.description() + ": " + failure.getMessage(), failure);
        // The group may have reached the pool, so reporting a failure could make the user pay
        // twice.
        case AlgodException _ ->
            new IOException(
                ("could not confirm the step \""
                        + step.description()
                        + "\": "
                        + failure.getMessage())
                    + "; it may still take effect, so check the account before you repeat a payment",
                failure);
        default -> failure;
      };
    }
  }

  /** Returns a group with calls of the bridge's applications. */
  public AlgorandGroup group(BridgeApps apps, List<Transaction> calls) {
    return new AlgorandGroup(this, Optional.of(apps), new AlgorandGroup.Calls(List.copyOf(calls)));
  }

  /** Returns a group that is sent exactly as it was simulated. */
  public AlgorandGroup simulated(Optional<BridgeApps> apps, Ready ready) {
    return new AlgorandGroup(this, apps, new AlgorandGroup.Simulated(ready));
  }

  /** Returns why the key cannot sign for the account in the given state, or empty if it can. */
  public Optional<String> signingObstacle(Account state) {
    if (isReadOnly()) {
      return Optional.of(NO_ACCOUNT_REASON);
    }
    Address expected = state.rekeyedTo().orElse(address());
    Address actual = signer.authorizer().address();
    if (expected.equals(actual)) {
      return Optional.empty();
    }
    return Optional.of(
        state.rekeyedTo().isPresent()
            ? ("account " + address() + " was rekeyed to " + expected)
                + (", so this key cannot sign for it: give that address's keystore, and --account "
                    + address())
            : ("account " + address() + " is not rekeyed on this network, so the key of " + actual)
                + " cannot sign for it: check --account");
  }
}
