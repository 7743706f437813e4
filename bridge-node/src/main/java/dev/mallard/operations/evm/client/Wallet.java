package dev.mallard.operations.evm.client;

import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.Contention;
import dev.mallard.chain.evm.NonceTakenException;
import dev.mallard.chain.evm.NotReplacedException;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.ExportAccount;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.send.Runner;
import dev.mallard.operations.flow.send.TransactionPort;
import dev.mallard.operations.flow.send.UrgentNonces;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.web3j.crypto.Bip32ECKeyPair;
import org.web3j.crypto.ContractUtils;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.MnemonicUtils;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.Contract;
import org.web3j.utils.Numeric;

/**
 * An account on one chain for which this program signs transactions. It tracks nonces locally, so
 * that many transactions can be pending at once. Not thread-safe.
 */
public final class Wallet implements TransactionPort.Payer {
  /**
   * The maximum number of nonces to try for one transaction. A validator's running node uses the
   * same key, and may take a nonce first.
   */
  private static final int NONCES_TRIED_MAX = 8;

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

  /** The nonce that was lost last. A replacement's is below {@link #nonce}. */
  private long takenNonce;

  /** Whether the next transaction must try {@link #nonce} first. See {@link #awaitEarlier}. */
  private boolean isNoncePinned;

  /** Whether the transaction that is being sent takes the nonce of a pending one. */
  private boolean isReplacing;

  private Wallet(ChainClient chain, AccountKey key, BigInteger nonce) {
    this.chain = chain;
    this.key = key;
    this.nonce = nonce;
  }

  /**
   * Opens the account of a key, and reads its next nonce from the chain. First finishes what an
   * interrupted run of the command has left pending, because plans depend on its effect.
   */
  public static Wallet open(ChainClient chain, AccountKey key) throws IOException {
    BridgeAddress _ = key.evmAddress();
    Wallet wallet = new Wallet(chain, key, BigInteger.ZERO);
    Runner.resume(wallet.port());
    Optional<Long> reused = Runner.supersededSlot(wallet.port().sender());
    wallet.advanceTo(
        reused.isPresent() ? BigInteger.valueOf(reused.get()) : chain.nonce(wallet.address()));
    return wallet;
  }

  /**
   * Opens one of the well-known test accounts, with an {@link UnrecordedKey}.
   *
   * @param index the account's index; on test networks, 0 is the administrator of the contracts
   */
  public static Wallet open(ChainClient chain, int index) throws IOException {
    return open(chain, new UnrecordedKey(BridgeKey.of(SignatureSchemes.fastest(), testKey(index))));
  }

  /**
   * Opens the account of a key. If the key has none on EVM chains, returns a wallet that has no
   * role, and whose plans fail with the reason.
   */
  public static Wallet openOrReadOnly(ChainClient chain, AccountKey key) throws IOException {
    return accountOf(key).isPresent() ? open(chain, key) : new Wallet(chain, key, BigInteger.ZERO);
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

  public String address() {
    return accountOf(key).orElse(NO_ACCOUNT).toHex();
  }

  public ChainClient chain() {
    return chain;
  }

  /** Sends a contract call with the given value in wei, and waits for its receipt. */
  public TransactionReceipt send(Contract to, BigInteger wei, RemoteFunctionCall<?> call)
      throws IOException {
    return chain.transact(this, to.getContractAddress(), wei, call.encodeFunctionCall());
  }

  /** Returns a step's task that sends a contract call without value. See the other overload. */
  public Step.Task transaction(Contract to, RemoteFunctionCall<?> call) {
    return transaction(to, BigInteger.ZERO, call);
  }

  /**
   * Returns a step's task that sends a contract call, and waits for its receipt. For a Safe it only
   * adds the call to the batch, so a step that goes on to read the call's effect must use {@link
   * #send}.
   */
  public Step.Task transaction(Contract to, BigInteger wei, RemoteFunctionCall<?> call) {
    String address = to.getContractAddress();
    String data = call.encodeFunctionCall();
    Step.Task task =
        isSafe() ? () -> export(template(chain, address, wei, data)) : () -> send(to, wei, call);
    return task.costing(gas().call(address, wei, data));
  }

  private void export(TransactionTemplate call) throws IOException {
    Runner.export(new EvmTransactions(this, chain), call);
  }

  /** Returns the costs for {@link Step.Task#costing}. This wallet's own tasks already have one. */
  public GasEstimates gas() {
    return new GasEstimates(this);
  }

  /**
   * The most gas that a call may need if the user has not asked for that call by name.
   *
   * @param command the command that makes the call with any amount of gas
   */
  public record GasBound(long gasMax, String command) {
    /** Returns a clause that says why a call above the bound is not sent, and how to send it. */
    public String exceeded() {
      return "it needs more than " + gasMax + " gas: to pay for that, run `" + command + "`";
    }
  }

  /**
   * Like {@link #transaction(Contract, RemoteFunctionCall)}, but the task sends nothing and throws
   * {@link Step.SkippedException} if the call's estimate exceeds the bound.
   */
  public Step.Task boundedTransaction(Contract to, RemoteFunctionCall<?> call, GasBound bound) {
    Step.Task task =
        isSafe()
            ? () -> export(boundedTemplate(to, call, bound))
            : () -> sendBounded(to, call, bound);
    return task.costing(gas().bounded(to, call, bound));
  }

  /**
   * Sends a contract call without value, and waits for its receipt.
   *
   * @throws Step.SkippedException if the call's estimate exceeds the bound; nothing is sent
   */
  public TransactionReceipt sendBounded(Contract to, RemoteFunctionCall<?> call, GasBound bound)
      throws IOException {
    return transactUnless(
            () -> false,
            Contention.AWAIT_FINALITY,
            chain,
            /* isNonceFixed= */ false,
            () -> boundedTemplate(to, call, bound))
        .orElseThrow();
  }

  private TransactionTemplate boundedTemplate(
      Contract to, RemoteFunctionCall<?> call, GasBound bound) throws IOException {
    long needed =
        chain.gasNeeded(this, to.getContractAddress(), BigInteger.ZERO, call.encodeFunctionCall());
    if (needed > bound.gasMax()) {
      throw new Step.SkippedException(bound.exceeded());
    }
    return new TransactionTemplate(
        to.getContractAddress(),
        BigInteger.ZERO,
        call.encodeFunctionCall(),
        GasEstimates.withMargin(chain, needed));
  }

  /**
   * Like {@link #transaction(Contract, RemoteFunctionCall)}, but the task succeeds only when the
   * chain's state shows the call's effect, whichever transaction has caused it.
   */
  public Step.Task confirmedTransaction(
      Contract to, RemoteFunctionCall<?> call, Contention contention, Step.Check isDone) {
    if (isSafe()) {
      return transaction(to, call);
    }
    Step.Task task =
        () -> {
          Optional<TransactionReceipt> receipt =
              transactUnless(
                  isDone,
                  contention,
                  chain,
                  /* isNonceFixed= */ false,
                  () ->
                      template(
                          chain,
                          to.getContractAddress(),
                          BigInteger.ZERO,
                          call.encodeFunctionCall()));
          if (receipt.isPresent()) {
            awaitEffect(receipt.get().getTransactionHash(), isDone);
          }
        };
    return task.costing(gas().call(to, call)).unlessPreempted(isDone);
  }

  /** Waits for the state to follow a receipt, because an endpoint can lag or a reorg intervene. */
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

  private TransactionTemplate template(ChainClient via, String to, BigInteger wei, String data)
      throws IOException {
    if (to.isEmpty()) {
      requireCanDeploy();
    }
    return new TransactionTemplate(
        to, wei, data, GasEstimates.withMargin(via, via.gasNeeded(this, to, wei, data)));
  }

  /**
   * Returns a step whose call a contract accepts only after an earlier one of its plan. It cannot
   * be simulated while that one waits in a Safe's batch, and joins the batch unchecked.
   */
  public Step following(Step.Check isEarlierDone, Step step, Contract to, String data) {
    return step.with(
        step.isDone(),
        () -> {
          if (isSafe() && !isEarlierDone.holds()) {
            export(
                new TransactionTemplate(
                    to.getContractAddress(), BigInteger.ZERO, data, cost(step)));
          } else {
            step.task().execute();
          }
        });
  }

  /**
   * Returns a step that sends an account the native tokens that it lacks to reach a balance.
   *
   * @param recipient describes the account in the plan
   */
  public Step topUp(BridgeAddress funded, BigInteger target, String recipient) throws IOException {
    String account = funded.toHex();
    BigInteger missing = target.subtract(chain.balance(account)).max(BigInteger.ZERO);
    Step.Task fund = () -> fund(account, target, missing);
    return new Step(
        "send " + chain.currency().exact(missing) + " to " + recipient,
        0,
        () -> chain.balance(account).compareTo(target) >= 0,
        fund.costing(gas().transfer(account, missing)),
        missing,
        List.of(),
        "");
  }

  /** Another command's payment may have arrived since planning, or may take this one's nonce. */
  private void fund(String account, BigInteger target, BigInteger paymentMax) throws IOException {
    awaitEarlier();

    BigInteger before = chain.balance(account);
    BigInteger missing = target.subtract(before).min(paymentMax);
    if (missing.signum() <= 0) {
      return;
    }
    if (isSafe()) {
      export(template(chain, account, missing, "0x"));
      return;
    }
    Step.Check hasRisen = () -> chain.balance(account).compareTo(before) > 0;
    boolean isSent = chain.transactUnless(hasRisen, this, account, missing, "0x").isPresent();
    if (!isSent && chain.balance(account).compareTo(target) < 0) {
      throw new IOException("the balance has changed meanwhile: repeat the command");
    }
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
  public Optional<String> revertReason(Contract to, RemoteFunctionCall<?> call) throws IOException {
    return chain.revertReason(address(), to.getContractAddress(), call.encodeFunctionCall());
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
    return usualCost == 0 ? 0 : chain.node().stateGasAhead().reprice(usualCost);
  }

  /**
   * Prices gas at the maximum fee that a transaction would currently offer. A minimum price that
   * only a replacement pays counts if the balance covers it. It may be just another sender's price,
   * which must not block a command.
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
  public void reportTo(Consumer<String> progress) {
    chain.reportTo(progress);
  }

  @Override
  public IOException explain(Step step, IOException failure) {
    // Reporting a transaction that may still be mined as failed could make the user pay twice.
    return failure instanceof UnconfirmedException
        ? failure
        : new IOException("could not " + step.description() + ": " + failure.getMessage(), failure);
  }

  AccountSigner signer() {
    return new AccountSigner(key, accountOf(key).orElse(NO_ACCOUNT), chain);
  }

  /** Returns the nonce of the account's next transaction. */
  public BigInteger nonce() {
    return nonce;
  }

  /** Returns the address of the contract that this account would deploy with the given nonce. */
  public BridgeAddress contractAt(BigInteger deploymentNonce) {
    return BridgeAddress.fromHex(ContractUtils.generateContractAddress(address(), deploymentNonce));
  }

  boolean isReplacing() {
    return isReplacing;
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
   * Sends a transaction and waits for its receipt. If another program takes the nonce, returns
   * empty if {@code isDone} holds, and otherwise retries with a later nonce.
   */
  Optional<TransactionReceipt> transactUnless(
      Step.Check isDone, ChainClient via, String to, BigInteger wei, String data)
      throws IOException {
    // A deployment cannot change its nonce, because the planned contract address depends on it.
    boolean isNonceFixed = to.isEmpty();
    return transactUnless(
        isDone, Contention.AWAIT_FINALITY, via, isNonceFixed, () -> template(via, to, wei, data));
  }

  private Optional<TransactionReceipt> transactUnless(
      Step.Check isDone,
      Contention contention,
      ChainClient via,
      boolean isNonceFixed,
      TransactionPort.Builder<TransactionTemplate> template)
      throws IOException {
    Optional<UrgentNonces> urgent = Runner.urgentNonces().filter(_ -> !isSafe() && !isNonceFixed);
    boolean readsNonce =
        !isNonceFixed && urgent.isEmpty() && (!isNoncePinned || Runner.isLabelled());
    isNoncePinned = false;
    TransactionPort.Builder<TransactionTemplate> builder =
        () -> {
          TransactionTemplate call = template.build();
          if (readsNonce) {
            // A running node, or an equal payment, may have used the planned nonce.
            advanceTo(via.nonce(address()));
          }
          return call;
        };
    for (int attempt = 1; ; attempt++) {
      try {
        String hash =
            urgent.isPresent()
                ? sendUrgently(urgent.get(), via, builder)
                : Runner.send(new EvmTransactions(this, via, contention), builder);
        return Optional.of(via.awaitReceipt(hash));
      } catch (NonceTakenException taken) {
        boolean isPreempted = isDone.holds();
        if (!isPreempted && (isNonceFixed || attempt == NONCES_TRIED_MAX)) {
          throw taken;
        }
        BigInteger used = BigInteger.valueOf(takenNonce);
        advanceTo(via.nonce(address()).max(used.add(BigInteger.ONE)));
        if (isPreempted) {
          return Optional.empty();
        }
        via.report("another program used nonce " + used + "; retrying with the next nonce");
      }
    }
  }

  /** Sends ahead of the account's pending transactions, or behind them if that is not possible. */
  private String sendUrgently(
      UrgentNonces urgent, ChainClient via, TransactionPort.Builder<TransactionTemplate> builder)
      throws IOException {
    EvmTransactions ahead = new EvmTransactions(this, via, Contention.URGENT);
    UrgentNonces.Choice choice = urgent.choose(ahead);
    nonce = BigInteger.valueOf(choice.nonce());
    isReplacing = choice.isReplacement();
    try {
      return Runner.send(ahead, builder);
    } catch (NotReplacedException outbid) {
      EvmTransactions behind = new EvmTransactions(this, via, Contention.REPEATABLE);
      Optional<String> earlier = urgent.onNotReplaced(behind, outbid);
      if (earlier.isPresent()) {
        return earlier.get();
      }
      advanceTo(via.nonce(address()).max(nonce.add(BigInteger.ONE)));
      return Runner.send(behind, builder);
    } finally {
      isReplacing = false;
    }
  }

  /**
   * Waits until all transactions before the next nonce are mined, including those that this machine
   * has no record of. A step that pays according to the mined state would otherwise repeat one. The
   * next transaction then uses that nonce, so that it conflicts with any that is sent meanwhile.
   */
  public void awaitEarlier() throws IOException {
    Runner.unblock(port());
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
