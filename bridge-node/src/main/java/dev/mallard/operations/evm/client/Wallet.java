package dev.mallard.operations.evm.client;

import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.Contention;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.ExportAccount;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.operations.flow.send.TransactionPort;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.web3j.abi.datatypes.Type;
import org.web3j.crypto.Bip32ECKeyPair;
import org.web3j.crypto.ContractUtils;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Hash;
import org.web3j.crypto.MnemonicUtils;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.Contract;
import org.web3j.utils.Numeric;

/**
 * An account on one chain. It describes the transactions of its plans, which the executor sends. It
 * tracks nonces locally, so that many transactions can be pending at once. Not thread-safe.
 */
public final class Wallet implements TransactionPort.Payer {

  /** The prefix of the label under which {@link #createOnce} records its transaction. */
  public static final String CREATION_LABEL = "deploy ";

  /** The public test mnemonic, whose accounts development chains fund. It is not a secret. */
  private static final String MNEMONIC =
      "test test test test test test test test test test test junk";

  private static final int[] PATH = {
    44 | Bip32ECKeyPair.HARDENED_BIT,
    60 | Bip32ECKeyPair.HARDENED_BIT,
    Bip32ECKeyPair.HARDENED_BIT,
    0
  };

  /** The address of a read-only wallet. It is not zero, because a role may be given to zero. */
  private static final BridgeAddress NO_ACCOUNT =
      BridgeAddress.of("no account, readonly".getBytes(StandardCharsets.US_ASCII));

  private final ChainClient chain;
  private final AccountKey key;
  private BigInteger nonce;
  private AccountHistory history = AccountHistory.NONE;

  /**
   * The nonce most recently lost to another transaction, which used it before this wallet's
   * transaction was mined. It is below {@link #nonce} if the wallet's transaction was replacing a
   * pending one.
   */
  private long takenNonce;

  /** Whether the next transaction must try {@link #nonce} first. See {@link #awaitPending}. */
  private boolean isNoncePinned;

  private Wallet(ChainClient chain, AccountKey key, BigInteger nonce) {
    this.chain = chain;
    this.key = key;
    this.nonce = nonce;
  }

  /**
   * Opens the account of a key, and reads its next nonce from the chain. It first finishes the
   * pending transactions of the command's earlier runs, because plans depend on their effect.
   */
  public static Wallet open(ChainClient chain, AccountKey key, EarlierRuns earlier)
      throws IOException {
    BridgeAddress _ = key.evmAddress();
    Wallet wallet = new Wallet(chain, key, BigInteger.ZERO);
    wallet.history = earlier.resolve(wallet.port());
    Optional<Long> reused = wallet.history.supersededSlot();
    wallet.advanceTo(
        reused.isPresent() ? BigInteger.valueOf(reused.get()) : chain.nonce(wallet.address()));
    return wallet;
  }

  /** Opens an account without looking for transactions that earlier runs have recorded. */
  public static Wallet open(ChainClient chain, AccountKey key) throws IOException {
    return open(chain, key, EarlierRuns.NONE);
  }

  /**
   * Opens one of the well-known test accounts, with an {@link UnrecordedKey}.
   *
   * @param index the account's index; on test networks, 0 is the administrator of the contracts
   */
  public static Wallet open(ChainClient chain, int index) throws IOException {
    return open(chain, new UnrecordedKey(BridgeKey.of(SignatureSchemes.fastest(), testKey(index))));
  }

  /** Returns the wallet of a key without an EVM account. It has no role, and its plans fail. */
  public static Wallet readOnly(ChainClient chain, AccountKey key) {
    return new Wallet(chain, key, BigInteger.ZERO);
  }

  /** Returns a key's account, or empty if it has none on EVM chains. */
  public static Optional<BridgeAddress> accountOf(AccountKey key) {
    try {
      return Optional.of(key.evmAddress());
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /** Returns whether the wallet has no account, so that its address must not be shown. */
  public boolean isReadOnly() {
    return accountOf(key).isEmpty();
  }

  /** Returns the web3j credentials of a test account. */
  public static Credentials testCredentials(int index) {
    return TestAccounts.KNOWN.computeIfAbsent(
        index,
        unknown ->
            Credentials.create(
                Bip32ECKeyPair.deriveKeyPair(TestAccounts.PARENT, new int[] {unknown})));
  }

  /** Holds the test accounts' keys, which are derived on first use because derivation is slow. */
  private static final class TestAccounts {
    static final Bip32ECKeyPair PARENT =
        Bip32ECKeyPair.deriveKeyPair(
            Bip32ECKeyPair.generateKeyPair(MnemonicUtils.generateSeed(MNEMONIC, "")), PATH);
    static final Map<Integer, Credentials> KNOWN = new ConcurrentHashMap<>();
  }

  /** Returns the private key of a test account. */
  public static byte[] testKey(int index) {
    return Numeric.toBytesPadded(
        testCredentials(index).getEcKeyPair().getPrivateKey(), BridgeKey.BYTES);
  }

  public BridgeAddress account() {
    return accountOf(key).orElse(NO_ACCOUNT);
  }

  /** Returns the {@link #account} in hex. */
  public String address() {
    return account().toHex();
  }

  public ChainClient chain() {
    return chain;
  }

  /** Returns what the command's runs have sent from this account. */
  public AccountHistory history() {
    return history;
  }

  /**
   * Sends a test network's call {@linkplain Unrecorded without a record}, and returns its receipt.
   */
  public TransactionReceipt send(Contract to, BigInteger wei, RemoteFunctionCall<?> call)
      throws IOException {
    return Unrecorded.send(call(to.getContractAddress(), wei, call.encodeFunctionCall()));
  }

  /** Returns a contract call without value. */
  public EvmCall transaction(EncodedCall call) {
    return transaction(call, BigInteger.ZERO);
  }

  /** Returns a contract call with the given value in wei. */
  public EvmCall transaction(EncodedCall call, BigInteger wei) {
    return call(call.contract().toHex(), wei, call.data());
  }

  /** Returns a contract call with the given data in hex. */
  public EvmCall call(String to, BigInteger wei, String data) {
    return new EvmCall(this, to, wei, data, gas().call(to, wei, data));
  }

  /** Returns a payment of native tokens to an account. */
  public EvmCall payment(String to, BigInteger wei) {
    return new EvmCall(this, to, wei, "0x", gas().transfer(to, wei));
  }

  /**
   * Returns the creation of a contract.
   *
   * @param name the contract's name, for the refusal of a chain that allows too little gas
   */
  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types.
  public EvmCall creation(String name, String binary, List<Type> arguments) throws IOException {
    return new EvmCall(
        this,
        "",
        BigInteger.ZERO,
        chain.creationCode(binary, arguments),
        gas().deployment(name, binary, arguments));
  }

  /**
   * Returns a step that creates a contract, unless an interrupted run of this command has created
   * one from the same code.
   *
   * @param onCreated receives the contract's address in either case
   */
  public Step createOnce(String description, EvmCall creation, Work.Handler<String> onCreated) {
    String label = CREATION_LABEL + Hash.sha3(creation.data());
    Step.Check isCreated =
        () -> {
          Optional<TransactionRecord> earlier = history.executed(label);
          if (earlier.isPresent()) {
            onCreated.accept(
                creation.chain().awaitReceipt(earlier.get().id()).getContractAddress());
          }
          return earlier.isPresent();
        };
    Work create = creation.then(receipt -> onCreated.accept(receipt.getContractAddress()));
    return new Step(description, create.unless(isCreated)).labelled(label);
  }

  /**
   * Returns the gas estimator for this account. The calls that this wallet builds already have an
   * estimate.
   */
  public GasEstimates gas() {
    return new GasEstimates(this);
  }

  /** Returns a contract call without value, whose step is skipped if it exceeds the bound. */
  public EvmCall boundedTransaction(EncodedCall call, EvmCall.GasBound bound) {
    return transaction(call).with(bound).costing(gas().bounded(call, bound));
  }

  /**
   * Returns a contract call without value that succeeds only when the chain's state shows its
   * effect, whichever transaction has caused that.
   */
  public Work confirmedTransaction(EncodedCall call, Contention contention, Step.Check isDone) {
    EvmCall plain = transaction(call);
    return isSafe()
        ? plain
        : plain
            .with(new EvmCall.Rivalry(contention, isDone))
            .then(receipt -> awaitEffect(receipt.getTransactionHash(), isDone))
            .unlessPreempted(isDone);
  }

  /**
   * Returns a payment that tops up an amount on chain by what it lacked when the plan was made. It
   * fails without paying if another command has raised that amount since.
   *
   * @param subject names the amount in that failure, as in "the bond"
   */
  public Work raising(String subject, Step.Check hasRisen, EvmCall payment) {
    Step.Check refuseIfRisen =
        () -> {
          if (hasRisen.holds()) {
            throw changedMeanwhile(subject);
          }
          return false;
        };
    EvmCall.Rivalry rivalry = new EvmCall.Rivalry(Contention.AWAIT_FINALITY, refuseIfRisen);
    return new Work.AfterPending(this, payment.with(rivalry).endingBatch().unless(refuseIfRisen));
  }

  private static IOException changedMeanwhile(String subject) {
    return new IOException(subject + " has changed meanwhile: repeat the command");
  }

  /**
   * Waits until the contract's state shows the effect of a mined transaction. A receipt is not
   * enough, because an endpoint can lag, or a reorg can undo the transaction.
   */
  private void awaitEffect(String hash, Step.Check isDone) throws UnconfirmedException {
    TimedWait wait = chain.receiptWait();
    String status = "it has a receipt, but the contract does not show its effect";
    do {
      try {
        if (isDone.holds()) {
          return;
        }
      } catch (IOException unreadable) {
        status = String.valueOf(unreadable.getMessage());
      }
    } while (wait.pause(status));
    throw new UnconfirmedException(hash, status);
  }

  /**
   * Adapts a step whose call a contract accepts only after an earlier step of the plan. While the
   * earlier step waits in a Safe's batch, the call cannot be simulated, so it joins the batch
   * unchecked, with a fixed gas limit.
   *
   * @param step its work must be one {@link EvmCall}
   */
  public Step following(Step.Check isEarlierDone, Step step) {
    if (!isSafe()) {
      return step;
    }
    EvmCall call = (EvmCall) step.work();
    Work.Planning planning =
        () -> isEarlierDone.holds() ? call : call.with(new EvmCall.Gas.Fixed(cost(step)));
    return step.with(step.isDone(), new Work.Deferred(planning, call.cost()));
  }

  /**
   * Returns a step that sends an account the native tokens that it lacks to reach a balance.
   *
   * @param recipient describes the account in the plan
   */
  public Step topUp(BridgeAddress funded, BigInteger target, String recipient) throws IOException {
    String account = funded.toHex();
    BigInteger missing = target.subtract(chain.balance(account)).max(BigInteger.ZERO);
    Work fund =
        new Work.Deferred(() -> fund(account, target, missing), gas().transfer(account, missing));
    return new Step(
            "send " + chain.currency().exact(missing) + " to " + recipient,
            () -> chain.balance(account).compareTo(target) >= 0,
            new Work.AfterPending(this, fund))
        .sending(missing);
  }

  /**
   * Plans the payment of a top-up from the present balance. Another command may have funded the
   * account since the planning, or may still do so with this payment's nonce.
   */
  private Work fund(String account, BigInteger target, BigInteger paymentMax) throws IOException {
    BigInteger before = chain.balance(account);
    BigInteger missing = target.subtract(before).min(paymentMax);
    if (missing.signum() <= 0) {
      return Work.none();
    }
    Step.Check isFunded =
        () -> {
          BigInteger now = chain.balance(account);
          if (now.compareTo(before) > 0 && now.compareTo(target) < 0) {
            throw changedMeanwhile("the balance");
          }
          return now.compareTo(target) >= 0;
        };
    return payment(account, missing).with(new EvmCall.Rivalry(Contention.AWAIT_FINALITY, isFunded));
  }

  boolean maySendUnrecorded() {
    return key instanceof UnrecordedKey;
  }

  boolean isSafe() {
    return key instanceof ExportAccount.Safe;
  }

  /** Refuses, with the given reason, if this account's transactions are exported. */
  public void requireSigner(String reason) throws Refusal {
    if (isSafe()) {
      throw new Refusal("--export is not possible, because " + reason);
    }
  }

  /** Refuses if this account cannot create contracts. */
  public void requireCanDeploy() throws Refusal {
    requireSigner(
        "a Safe's batch cannot create a contract: use an externally owned account, with --wallet, --signer or --key."
            + " If the step needs the administrator, first give it that role with `mallard role set admin`");
  }

  /**
   * Simulates a call from this account, and returns why it would revert; empty if it would succeed.
   */
  public Optional<String> revertReason(EncodedCall call) throws IOException {
    return chain.revertReason(address(), call.contract().toHex(), call.data());
  }

  /**
   * Returns a transaction plan with the given steps, whose gas this account pays. A step that
   * transfers native tokens must give their amount as {@link Step#sent}.
   */
  public Plan plan(List<Step> steps) {
    return new Plan(this, BigInteger.ZERO, steps);
  }

  @Override
  public long cost(Step step) throws IOException {
    return gas().of(step);
  }

  @Override
  public long reserve(long usualCost) throws IOException {
    return usualCost == 0 ? 0 : chain.stateGasAhead().reprice(usualCost);
  }

  /**
   * Estimates a plan's cost at the maximum fee that a transaction would currently offer. A higher
   * minimum price, which only a replacement transaction would pay, is included if the balance
   * covers it. That minimum may be just another sender's price, so it must not block a command.
   */
  @Override
  public Plan.Estimate estimate(BigInteger gas, BigInteger sent) throws IOException {
    BigInteger balance = chain.balance(key.evmAddress().toHex());
    if (isSafe()) {
      // The account that executes the batch pays its gas.
      BigInteger _ = new SafeContract(chain, address()).nonceAt(chain.latestBlock());
      return new Plan.Estimate(
          Long.toString(chain.chainId()),
          address(),
          sent,
          BigInteger.ZERO,
          balance,
          chain.currency());
    }
    BigInteger withMinimum = chain.feePerGasWithMinimum().multiply(gas);
    BigInteger fees =
        withMinimum.add(sent).compareTo(balance) <= 0
            ? withMinimum
            : chain.feePerGas().multiply(gas);
    return new Plan.Estimate(
        Long.toString(chain.chainId()), address(), sent, fees, balance, chain.currency());
  }

  @Override
  public IOException explain(Step step, IOException failure) {
    // Reporting a transaction that may still be mined as failed could make the user pay twice.
    return failure instanceof UnconfirmedException
        ? failure
        : new IOException("could not " + step.description() + ": " + failure.getMessage(), failure);
  }

  AccountSigner signer() {
    return new AccountSigner(key, account(), chain);
  }

  /** Returns the nonce of the account's next transaction. */
  public BigInteger nonce() {
    return nonce;
  }

  /** Returns the address of the contract that this account would deploy with the given nonce. */
  public BridgeAddress contractAt(BigInteger deploymentNonce) {
    return BridgeAddress.fromHex(ContractUtils.generateContractAddress(address(), deploymentNonce));
  }

  /**
   * Returns whether the next transaction must try {@link #nonce} first, and clears that requirement
   * for later transactions.
   */
  boolean unpinNonce() {
    boolean wasPinned = isNoncePinned;
    isNoncePinned = false;
    return wasPinned;
  }

  /**
   * Sets the next transaction's nonce, even to that of a pending transaction, which it then
   * replaces.
   */
  void setNonce(long chosen) {
    nonce = BigInteger.valueOf(chosen);
  }

  long takenNonce() {
    return takenNonce;
  }

  void onNonceTaken(long taken) {
    takenNonce = taken;
  }

  void advanceTo(BigInteger firstFree) {
    nonce = nonce.max(firstFree);
  }

  @Override
  public TransactionPort<?> port() {
    return new EvmTransactions(this, chain);
  }

  /**
   * Waits until the account's pending transactions are mined. The next transaction then tries
   * {@link #nonce} first, so that it conflicts with any that another program has sent meanwhile.
   */
  void awaitPending() throws IOException {
    isNoncePinned = true;
    String status = "waiting for a pending transaction of account " + address();
    TimedWait wait = chain.receiptWait();
    for (int polls = 0; chain.minedNonce(address()).compareTo(nonce) < 0; polls++) {
      if (polls == 0) {
        chain.report(status);
      }
      if (!wait.pause(status)) {
        throw new IOException(
            "account "
                + address()
                + " still has a pending transaction, so nothing more was sent: repeat the command once it is mined or replaced");
      }
    }
  }
}
