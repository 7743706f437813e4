package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.plan.Deployer;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.RegistryClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.function.Executable;

/**
 * A deployment on a {@link DevAlgod}, with its validators' keys. It records the events of the
 * groups that it runs.
 */
public final class TestBridge {
  public static final RsmId CHAIN = new RsmId(4160);
  public static final long ALGO = 1_000_000;
  public static final long STAKE = 100 * ALGO;
  public static final long DAY = 86_400;
  public static final long WINDOW_ROUNDS = 8;
  public static final long NOTICE_SECONDS = 7 * DAY;
  public static final RegistryRules RULES =
      new RegistryRules(ALGO, 126, 3_600, 7 * DAY, 30 * DAY, 7 * DAY, 0, 0);

  private final DevAlgod algod;
  private final Signer admin;
  private final Signer guardian;
  private final Signer user;
  private final BridgeApps apps;
  private final List<TestKey> validators = new ArrayList<>();
  private final List<TestRemote> remotes = new ArrayList<>();
  private final List<AppEvent> events = new ArrayList<>();

  /** Deploys the applications, without validators. */
  public TestBridge(DevAlgod algod, RegistryRules rules, long windowRounds) throws IOException {
    this(algod, Generation.CURRENT, rules, windowRounds);
  }

  public TestBridge(DevAlgod algod, Generation generation, RegistryRules rules, long windowRounds)
      throws IOException {
    this.algod = algod;
    this.admin = algod.newAccount(100_000 * ALGO);
    this.guardian = algod.newAccount(10 * ALGO);
    this.user = algod.newAccount(10_000 * ALGO);
    this.apps =
        deployer()
            .deploy(
                generation,
                new AppSettings(CHAIN, guardian.address(), NOTICE_SECONDS, windowRounds, rules));
  }

  /** Deploys the applications, and begins the first epoch with validators of equal stake. */
  public static TestBridge start(DevAlgod algod, int validators) throws IOException {
    return start(algod, Generation.CURRENT, validators);
  }

  public static TestBridge start(DevAlgod algod, Generation generation, int validators)
      throws IOException {
    TestBridge bridge = new TestBridge(algod, generation, RULES, WINDOW_ROUNDS);
    bridge.activate(TestKey.sorted("local", validators));
    return bridge;
  }

  /** Registers and admits the keys, with the administrator as owner, and begins the first epoch. */
  public void activate(List<TestKey> keys) throws IOException {
    for (List<TestKey> batch : batches(keys, 4)) {
      List<Transaction> calls = new ArrayList<>();
      for (TestKey key : batch) {
        calls.addAll(register(admin, key, STAKE));
        calls.add(registry().admit(admin, key.address()));
      }
      run(calls);
    }
    run(registry().activate(admin, keys.size(), STAKE * keys.size()));
    validators.addAll(keys);
  }

  public List<Transaction> register(Signer owner, TestKey key, long stake) {
    Bytes proof = key.sign(registry().keyProofText(CHAIN, owner.address(), key.address()));
    return registry().register(owner, key.address(), stake, "node.example:7000", proof);
  }

  /** Sends the keys' heartbeats. The user pays, so their accounts need no balance. */
  public void awake(List<TestKey> keys) throws IOException {
    for (List<TestKey> batch : batches(keys, 12)) {
      runPaidBy(
          user, batch.stream().map(key -> registry().awake(key.account(), key.address())).toList());
    }
  }

  /** Connects a new chain whose validators have equal stake. */
  public TestRemote connect(int validatorCount, int pages) throws IOException {
    return connect(validatorCount, pages, TestRemote.OUTBOX);
  }

  TestRemote connect(int validatorCount, int pages, BridgeAddress outbox) throws IOException {
    TestRemote remote =
        new TestRemote(this, new RsmId(31_337L + remotes.size()), outbox, validatorCount);
    deployer().connect(apps, route(remote.chain(), outbox), pages, remote.firstTable());
    remotes.add(remote);
    return remote;
  }

  /** Returns the terms of every stream: a million gas costs 0.1 ALGO. */
  public static OutboxClient.Route route(RsmId chain) {
    return route(chain, TestRemote.OUTBOX);
  }

  private static OutboxClient.Route route(RsmId chain, BridgeAddress outbox) {
    return new OutboxClient.Route(
        chain, outbox, TestRemote.INBOX, BundleLimits.V1, 550_000, 100_000);
  }

  public List<ExecutedTransaction> run(Transaction... calls) throws IOException {
    return run(List.of(calls));
  }

  /** Plans and sends a group, for which the sender of the last call pays. */
  public List<ExecutedTransaction> run(List<Transaction> calls) throws IOException {
    return runPaidBy(calls.getLast().sender(), calls);
  }

  public List<ExecutedTransaction> runPaidBy(Signer payer, List<Transaction> calls)
      throws IOException {
    List<ExecutedTransaction> results =
        new BridgeCaller(algod.client(), apps).execute(payer, calls);
    results.forEach(result -> events.addAll(EventDecoder.events(apps, result)));
    return results;
  }

  public Plan.Ready plan(List<Transaction> calls) throws IOException {
    return new BridgeCaller(algod.client(), apps)
        .planner(calls.getLast().sender())
        .plan(calls)
        .orThrow();
  }

  public void assertRefused(String reason, Transaction... calls) {
    assertRefused(reason, List.of(calls));
  }

  public void assertRefused(String reason, List<Transaction> calls) {
    assertRejected(reason, () -> run(calls));
  }

  public static void assertRejected(String reason, Executable action) {
    String message =
        String.valueOf(assertThrows(AlgodException.Rejected.class, action).getMessage());
    assertTrue(message.contains(reason), () -> "expected \"" + reason + "\" in: " + message);
  }

  /**
   * Asserts that each application's balance is exactly its minimum balance, what it owes, and the
   * deposits that it holds for boxes that do not exist now.
   */
  public void assertSolvent() throws IOException {
    long outbox = 0;
    long inbox = 0;
    for (TestRemote remote : remotes) {
      StreamBox stream = remote.stream();
      outbox +=
          stream.held()
              + stream.shared()
              - stream.sharesPaid()
              + stream.waiting()
              + stream.reserve();
      for (BridgeAddress key : remote.earners()) {
        long earned = reader().deliveryFees(remote.chain(), key);
        // The box of 37 bytes is paid from the fees that it records.
        outbox += earned == 0 ? 0 : earned - (2_500 + 400 * 37);
      }
      inbox += (remote.source().pagesMax() - remote.source().pages()) * Deposits.PAGE;
    }
    assertEquals(outbox, surplus(outbox().id()), "the Outbox's surplus");
    assertEquals(inbox, surplus(inbox().id()), "the Inbox's surplus");
  }

  /** Returns an application's balance above its minimum balance. */
  public long surplus(long application) throws IOException {
    Account account = algod.client().account(Address.ofApplication(application));
    return account.amount() - account.minBalance();
  }

  public long balance(Address account) throws IOException {
    return algod.client().account(account).amount();
  }

  public long round() throws IOException {
    return algod.client().status().lastRound();
  }

  /** Returns the time that the next group sees, in seconds. */
  public long now() throws IOException {
    return algod.client().block(round()).timestamp().getEpochSecond();
  }

  public void passSeconds(long seconds) throws IOException {
    algod.advanceTime(Duration.ofSeconds(seconds));
  }

  public void passRounds(long rounds) throws IOException {
    for (long i = 0; i < rounds; i++) {
      algod.makeBlock();
    }
  }

  public <T extends AppEvent> List<T> events(Class<T> type) {
    return events.stream().filter(type::isInstance).map(type::cast).toList();
  }

  public DevAlgod algod() {
    return algod;
  }

  public Deployer deployer() {
    return new Deployer(algod.client(), admin);
  }

  public BridgeReader reader() {
    return new BridgeReader(algod.client(), apps);
  }

  public BridgeApps apps() {
    return apps;
  }

  public OutboxClient outbox() {
    return apps.outbox();
  }

  public InboxClient inbox() {
    return apps.inbox();
  }

  public RegistryClient registry() {
    return apps.registry();
  }

  public Signer admin() {
    return admin;
  }

  public Signer guardian() {
    return guardian;
  }

  /** Returns a funded account without a role, which sends and submits. */
  public Signer user() {
    return user;
  }

  public List<TestKey> validators() {
    return List.copyOf(validators);
  }

  static <T> List<List<T>> batches(List<T> items, int size) {
    return IntStream.range(0, Math.ceilDiv(items.size(), size))
        .mapToObj(i -> items.subList(i * size, Math.min(items.size(), (i + 1) * size)))
        .toList();
  }
}
