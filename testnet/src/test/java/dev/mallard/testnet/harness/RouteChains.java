package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.Accounts.key;
import static java.math.BigInteger.ZERO;

import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.utils.Numeric;

/** Connected chains without nodes, whose entries a test delivers or forges. */
public final class RouteChains implements AutoCloseable {
  public static final String HOLDER = "0x" + "b0".repeat(20);

  public final ChainNetwork network;
  private final Map<Long, BridgedChain> chains = new HashMap<>();
  private final Map<Long, BridgeKey> validators = new HashMap<>();
  private final List<TestRoute> routes = new ArrayList<>();

  public RouteChains(Path folder, long... ids) throws IOException {
    network = new ChainNetwork(folder);
    network.deploy(ids);
    for (int i = 0; i < ids.length; i++) {
      Path home = network.join(ids[i], ids[(i + 1) % ids.length]).home;
      validators.put(ids[i], ValidatorKeys.load(home).bridge());
      chains.put(ids[i], BridgedChain.open(network.file(ids[i])));
    }
    for (int i = 0; i < ids.length; i++) {
      for (int j = i + 1; j < ids.length; j++) {
        network.connect(ids[i], ids[j]);
      }
    }
  }

  public BridgedChain chain(long id) {
    return chains.get(id);
  }

  /** Deploys a lock of the native token, or a route with a new token of these decimals. */
  public TestRoute deploy(long chain, RouteMode mode, int decimals) throws IOException {
    routes.add(TestRoute.deploy(network.file(chain), mode, BridgeAddress.ZERO, decimals));
    return routes.getLast();
  }

  /** Like {@link #deploy}, with the contract of release 0.5.0. */
  public TestRoute deploy050(long chain, RouteMode mode, int decimals) throws IOException {
    routes.add(TestRoute.deploy050(network.file(chain), mode, BridgeAddress.ZERO, decimals));
    return routes.getLast();
  }

  /** Returns a chain's file, which lists only those of the routes that are on that chain. */
  public ChainFile file(long chain, TestRoute... listed) throws IOException {
    List<BridgeAddress> addresses =
        Stream.of(listed).filter(route -> id(route) == chain).map(RouteChains::address).toList();
    return ChainFile.read(network.file(chain)).with(new ListedApplications(addresses, List.of()));
  }

  public static long id(TestRoute route) {
    return route.chain().id().value();
  }

  public static BridgeAddress address(TestRoute route) {
    return route.contract().address();
  }

  public static void setRoles(TestRoute route, BridgeAddress guardian, BridgeAddress verifier)
      throws IOException {
    String issuer = key(0).address().toHex();
    route.send(ZERO, route.wrapper().setRoles(issuer, guardian.toHex(), verifier.toHex()));
  }

  /**
   * Sends the issuer's tokens, with {@link #HOLDER} as the refund address, and returns the index.
   */
  public static BigInteger send(TestRoute from, TestRoute to, String recipient, BigInteger amount)
      throws Exception {
    BigInteger fee = from.wrapper().quote(to.chain().number()).send();
    var call = from.wrapper().send(to.chain().number(), recipient, amount, ZERO, HOLDER, ZERO);
    return TokenRoute.getTransferSentEvents(
            from.send(from.custody().isNative() ? fee.add(amount) : fee, call))
        .getFirst()
        .index;
  }

  public static void reject(
      TestRoute at, TestRoute source, BigInteger index, String recipient, BigInteger amount)
      throws Exception {
    BigInteger chain = source.chain().number();
    at.send(
        at.wrapper().quoteRejection(chain).send(),
        at.wrapper().reject(chain, index, amount, HOLDER, recipient, ZERO));
  }

  private Forger forger(long source, long destination) {
    return new Forger(chain(source), chain(destination), List.of(validators.get(source)));
  }

  /** Delivers the entries that a source has sent, in one bundle with the right number. */
  public void deliver(long source, long destination) throws Exception {
    Forger forger = forger(source, destination);
    List<Inbox.Entry> pending = forger.pending();
    BridgedChain from = chain(source);
    long bundles =
        from.client.logs(from.outbox().getContractAddress(), Outbox.SENT_EVENT, 0).stream()
            .filter(log -> Outbox.getSentEventFromLog(log).destination.longValue() == destination)
            .map(log -> log.getBlockNumber())
            .distinct()
            .count();
    if (!pending.isEmpty()) {
      forger.deliver(pending, bundles);
    }
  }

  /** Delivers messages that a route has never sent, as the stream's next entries. */
  public void forge(TestRoute from, TestRoute to, List<Bytes> payloads) throws Exception {
    var stream = chain(id(to)).inbox().stream(from.chain().number()).send();
    List<Inbox.Entry> entries = new ArrayList<>();
    for (Bytes payload : payloads) {
      entries.add(
          new Inbox.Entry(
              stream.component1().add(BigInteger.valueOf(entries.size() + 1)),
              address(from).toHex(),
              address(to).toHex(),
              BigInteger.valueOf(400_000),
              ZERO,
              ZERO,
              ZERO,
              payload.toArray()));
    }
    forger(id(from), id(to)).deliver(entries, stream.component2().longValue() + 1);
  }

  /** Lets a notice pass, and begins to rewind a stream to its start, with the source's next set. */
  public void reanchor(long source, long destination) throws Exception {
    BridgedChain from = chain(source);
    BridgedChain to = chain(destination);
    to.send(key(0), to.outbox(), to.outbox().announceReplacement(from.id));
    network.advanceTime(Duration.ofDays(31));
    from.send(validators.get(source), from.registry(), from.registry().awake());
    from.send(key(0), from.registry(), from.registry().endEpoch());
    byte[] set = from.registry().tableUpdate(BigInteger.TWO).send();
    to.send(key(0), to.inbox(), to.inbox().reanchor(from.id, set, ZERO, ZERO));
  }

  /** Returns the payload of a transfer to {@link Forger#ACCOUNT}. */
  public static Bytes transfer(TestRoute from, BigInteger amount) throws IOException {
    return Bytes.concatenate(
        Bytes.ofUnsignedLong(id(from)),
        Bytes.wrap(from.custody().token().toBytes()),
        terms(amount, Forger.ACCOUNT));
  }

  /** Returns the payload of a transfer's rejection. */
  public static Bytes rejection(BigInteger index, BigInteger amount, String recipient) {
    return Bytes.concatenate(Bytes.ofUnsignedLong(index.longValue()), terms(amount, recipient));
  }

  private static Bytes terms(BigInteger amount, String recipient) {
    return Bytes.concatenate(
        Bytes.wrap(Numeric.toBytesPadded(amount, 32)),
        Bytes.fromHexString(HOLDER),
        Bytes.fromHexString(recipient));
  }

  public static BigInteger balance(TestRoute route, String account) throws IOException {
    return route.chain().balance(route.custody().token(), BridgeAddress.fromHex(account));
  }

  @Override
  public void close() {
    routes.forEach(TestRoute::close);
    chains.values().forEach(BridgedChain::close);
    network.close();
  }
}
