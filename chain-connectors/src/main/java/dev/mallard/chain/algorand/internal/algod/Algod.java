package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.MsgpackValue;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.chain.http.Throttle;
import dev.mallard.stake.internal.Backoff;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** A blocking client for one algod. Responses are bounded in time and size. Thread-safe. */
public final class Algod {
  /** The usual time allowed for a request. */
  public static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** How long algod keeps a long poll open if no new block arrives. */
  private static final Duration BLOCK_WAIT = Duration.ofSeconds(60);

  /**
   * The highest minimum fee that algod may report, in microALGO: ten times the protocol's. Without
   * this cap, a dishonest algod could drain the signer's account through fees.
   */
  private static final long MIN_FEE_MAX = 10_000;

  /**
   * How often a transaction's look-up is repeated, in case a load balancer chose an algod that
   * lags. The pauses add up to 3.1 seconds, which is enough for that algod to gain a round.
   */
  private static final int LAG_RETRIES = 5;

  /**
   * How often a group is sent again if algod has not reached the group's first valid round. The
   * pauses give a lagging algod 25.5 seconds to catch up.
   */
  private static final int EARLY_RETRIES = 8;

  private static final Duration LAG_PAUSE_MIN = Duration.ofMillis(100);

  private final AlgodHttp http;
  private final AlgodHttp longPoll;
  private final OptionalLong pinned;

  /**
   * Creates a client for a command, without connecting. The API token may be empty; one in the URL
   * takes precedence.
   */
  public Algod(URI url, String token) {
    this(new AlgodHttp(url, token, TIMEOUT), url, token, TIMEOUT, Throttle.COMMAND_WAIT_MAX);
  }

  /** Creates a client whose timeout also bounds the wait for a rate limit to pass. */
  public Algod(URI url, String token, Duration timeout) {
    this(new AlgodHttp(url, token, timeout, timeout), url, token, timeout, timeout);
  }

  private Algod(AlgodHttp http, URI url, String token, Duration timeout, Duration throttledMax) {
    this.http = http;
    // The long poll tracks rate limiting separately, because a gateway may refuse only its URL
    // path.
    this.longPoll = new AlgodHttp(url, token, timeout.plus(BLOCK_WAIT), throttledMax);
    this.pinned = OptionalLong.empty();
  }

  private Algod(Algod same, long round) {
    this.http = same.http;
    this.longPoll = same.longPoll;
    this.pinned = OptionalLong.of(round);
  }

  /**
   * Returns a client that reads boxes and box names as of the given round, instead of the newest
   * round. Algod rejects such a read once the round is more than a few rounds old.
   */
  public Algod at(long round) {
    return new Algod(this, round);
  }

  /** Returns the round whose boxes this client reads. */
  public long stateRound() throws AlgodException {
    return pinned.isPresent() ? pinned.getAsLong() : status().lastRound();
  }

  /** Returns the URL for display, without credentials. */
  public String name() {
    return http.name();
  }

  public NodeStatus status() throws AlgodException {
    return json("/v2/status", NodeStatus::of);
  }

  /** Returns the status when a later round exists, or after 60 seconds without one. */
  public NodeStatus waitForBlockAfter(long round) throws AlgodException {
    try {
      return longPoll.get(
          "/v2/status/wait-for-block-after/" + round, body -> NodeStatus.of(Json.parse(body)));
    } catch (AlgodException.Rejected e) {
      // This algod does not support the consensus protocol of the next round. Other algods may, so
      // this one counts as unreachable.
      throw unreachable(String.valueOf(e.getMessage()));
    }
  }

  /** Returns parameters that are valid from the last round, for as long as the protocol allows. */
  public TransactionParams transactionParams() throws AlgodException {
    return json(
        "/v2/transactions/params",
        json ->
            new TransactionParams(
                json.text("genesis-id"),
                Bytes32.wrap(json.bytes("genesis-hash")),
                minFee(json),
                json.uint63("fee"),
                json.uint63("last-round"),
                json.uint63("last-round") + TransactionParams.LIFETIME_MAX));
  }

  public Bytes32 genesisHash() throws AlgodException {
    return transactionParams().genesisHash();
  }

  /** Returns an account, whose amount is zero if it does not exist. */
  public Account account(Address address) throws AlgodException {
    return json("/v2/accounts/" + address + "?exclude=all", Account::of);
  }

  public Application application(long id) throws AlgodException {
    return json("/v2/applications/" + Long.toUnsignedString(id), Application::of);
  }

  /** Returns a box at the last round, or empty if algod says that it does not exist. */
  public Optional<Box> box(long applicationId, Bytes name) throws AlgodException {
    if (pinned.isPresent()) {
      return boxAt(applicationId, name, pinned.getAsLong());
    }
    return jsonIfFound(
        "/v2/applications/" + Long.toUnsignedString(applicationId) + "/box?name=" + parameter(name),
        "box not found",
        json -> {
          if (!json.bytes("name").equals(name)) {
            throw new IllegalArgumentException("algod returned another box");
          }
          return new Box(json.uint63("round"), json.bytes("value"));
        });
  }

  /**
   * Reads a box at a given round by listing the names with its name as prefix, because only algod's
   * listing takes a round. If the box exists, its name sorts first.
   */
  private Optional<Box> boxAt(long applicationId, Bytes name, long round) throws AlgodException {
    return json(
        ("/v2/applications/" + Long.toUnsignedString(applicationId) + "/boxes?include=values")
            + ("&limit=1&round=" + round + "&prefix=" + parameter(name)),
        json -> {
          BoxNames page = BoxNames.of(json, name, Bytes.EMPTY, 1).requireRound(round);
          return page.names().contains(name)
              ? Optional.of(new Box(round, BoxScan.valueOf(json.objects("boxes").getFirst())))
              : Optional.empty();
        });
  }

  /** Returns an asset's parameters, or empty if it was never created or is destroyed. */
  public Optional<Asset> asset(long id) throws AlgodException {
    return jsonIfFound(
        "/v2/assets/" + Long.toUnsignedString(id), "asset does not exist", Asset::of);
  }

  /** Returns an account's holding of an asset, or empty if it has not opted in. */
  public Optional<Holding> holding(Address account, long asset) throws AlgodException {
    return jsonIfFound(
        "/v2/accounts/" + account + "/assets/" + Long.toUnsignedString(asset),
        "account asset info not found",
        Holding::of);
  }

  /**
   * Returns empty only if a 404 response carries algod's own message {@code absent}. A 404 from a
   * proxy does not prove that the object is missing.
   */
  private <T> Optional<T> jsonIfFound(String path, String absent, Function<Json, T> read)
      throws AlgodException {
    try {
      return Optional.of(json(path, read));
    } catch (AlgodException.NotFound e) {
      if (e.reason().endsWith(absent)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Returns the first page of the box names that start with a prefix, at the last round. */
  public BoxNames boxNames(long applicationId, Bytes prefix, int limit) throws AlgodException {
    return boxNames(applicationId, prefix, Bytes.EMPTY, limit, OptionalLong.empty());
  }

  /**
   * Returns a page of the box names that start with a prefix.
   *
   * @param after the last name of the previous page, or no bytes for the first page
   * @param limit from 1 to {@link BoxNames#LIMIT_MAX}
   * @param round the round to read, such as that of the previous page, or empty for the last one
   * @throws AlgodException.Rejected if the round is in the future, or more than a few rounds old
   */
  public BoxNames boxNames(
      long applicationId, Bytes prefix, Bytes after, int limit, OptionalLong round)
      throws AlgodException {
    if (limit < 1 || limit > BoxNames.LIMIT_MAX) {
      throw new IllegalArgumentException("a page has 1 to " + BoxNames.LIMIT_MAX + " names");
    }
    OptionalLong wanted = round.isPresent() ? round : pinned;
    String query =
        "?limit="
            + limit
            + (prefix.isEmpty() ? "" : "&prefix=" + parameter(prefix))
            + (after.isEmpty() ? "" : "&next=" + parameter(after))
            + (wanted.isEmpty() ? "" : "&round=" + wanted.getAsLong());
    return json(
        "/v2/applications/" + Long.toUnsignedString(applicationId) + "/boxes" + query,
        json -> {
          BoxNames page = BoxNames.of(json, prefix, after, limit);
          return page.requireRound(wanted.orElse(page.round()));
        });
  }

  /**
   * Returns a block whose transactions match its header.
   *
   * @throws AlgodException.NotFound if the round is in the future, or has been pruned
   */
  public Block block(long round) throws AlgodException {
    return http.get(
        "/v2/blocks/" + round + "?format=msgpack",
        body -> {
          Block block = Block.parse(body);
          if (block.round() != round) {
            throw new IllegalArgumentException(
                "requested block " + round + ", but got " + block.round());
          }
          return block;
        });
  }

  /** Returns a block as algod encodes it, with the signatures of its transactions. */
  public Bytes rawBlock(long round) throws AlgodException {
    return http.get("/v2/blocks/" + round + "?format=msgpack", body -> Bytes.wrap(body));
  }

  /**
   * Puts a group into algod's pool. This also succeeds if the same group is already in the pool or
   * in one of the last 1,000 blocks, so it is safe to repeat. Equal transactions with equal valid
   * rounds are the same group, and run once.
   *
   * @throws AlgodException.Rejected if the group fails
   * @throws AlgodException.Unreachable also if the pool is full, demands a higher fee, or has not
   *     reached the group's first round
   */
  public void send(SignedGroup group) throws AlgodException {
    try {
      http.post("/v2/transactions", "application/x-binary", group.encoded(), Function.identity());
    } catch (AlgodException.Rejected e) {
      PoolRefusal refusal = PoolRefusal.of(e.reason());
      if (refusal == PoolRefusal.BUSY || refusal == PoolRefusal.EARLY) {
        throw new AlgodException.Unreachable(
            "algod at " + name() + ": " + e.getMessage(), e.reason(), /* mayBeOverQuota= */ false);
      }
      if (refusal == PoolRefusal.FAILED || !isInPoolOrBlock(group, e.reason())) {
        throw e;
      }
    }
  }

  /**
   * Sends a group, and waits until a block includes it.
   *
   * @throws AlgodException.Rejected if the group fails, is dropped from the pool, or expires
   * @throws AlgodException.NotFound if algod has lost the group, as it does in a restart
   * @throws AlgodException.Unreachable also if there is no new block for 60 seconds
   */
  public List<PendingTransaction> sendAndWait(SignedGroup group) throws AlgodException {
    sendDespiteLag(group);
    long round = status().lastRound();
    while (!isConfirmed(group, round)) {
      long next = waitForBlockAfter(round).lastRound();
      if (next <= round) {
        throw unreachable("no block after round " + round);
      }
      round = next;
    }
    List<PendingTransaction> results = new ArrayList<>();
    for (TransactionId id : group.ids()) {
      PendingTransaction result = lookUpDespiteLag(id, /* isBlockExpected= */ true);
      if (result.confirmedRound() == 0) {
        throw unreachable("it reports transaction " + id + " as both confirmed and unconfirmed");
      }
      results.add(result);
    }
    return List.copyOf(results);
  }

  /**
   * Returns a transaction that is in the pool or in a recent block.
   *
   * @throws AlgodException.NotFound if algod does not know it
   */
  public PendingTransaction pendingTransaction(TransactionId id) throws AlgodException {
    return http.get(
        "/v2/transactions/pending/" + id + "?format=msgpack",
        body -> {
          MsgpackMap result = MsgpackValue.parse(body).map();
          if (!TransactionId.of(result.get("txn").map().get("txn").map()).equals(id)) {
            throw new IllegalArgumentException("algod returned another transaction");
          }
          return new PendingTransaction(
              result.get("confirmed-round").uint64(),
              http.printable(result.get("pool-error").text()),
              ExecutedTransaction.ofResult(result, new TransactionCount()));
        });
  }

  /**
   * Runs a group on the state of the last round, without the transactions in the pool.
   *
   * @throws AlgodException.Rejected if the group is invalid as a whole; other failures are returned
   */
  public Simulation simulate(Group group, Simulation.Mode mode) throws AlgodException {
    return http.query(
        "/v2/transactions/simulate?format=msgpack",
        "application/msgpack",
        Simulation.request(group, mode),
        body -> {
          Simulation simulation = Simulation.parse(body, http::printable);
          if (simulation.transactions().size() != group.transactions().size()) {
            throw new IllegalArgumentException("the simulation has another number of transactions");
          }
          return simulation;
        });
  }

  private boolean isInPoolOrBlock(SignedGroup group, String refusal) throws AlgodException {
    try {
      return pendingTransaction(group.ids().getFirst()).poolError().isEmpty();
    } catch (AlgodException.NotFound e) {
      // Behind a load balancer, the look-up may have reached another algod than the group did, so
      // the refusal's text decides. But a group that lists a transaction twice is also refused as a
      // repeat, and that group has failed.
      TransactionId first = group.ids().getFirst();
      return group.ids().lastIndexOf(first) == 0 && PoolRefusal.isRepeatOf(first, refusal);
    }
  }

  private void sendDespiteLag(SignedGroup group) throws AlgodException {
    for (int retry = 0; ; retry++) {
      try {
        send(group);
        return;
      } catch (AlgodException.Unreachable e) {
        if (retry == EARLY_RETRIES || PoolRefusal.of(e.reason()) != PoolRefusal.EARLY) {
          throw e;
        }
      }
      pause(retry);
    }
  }

  /** Repeats a look-up while algod lacks the transaction, or the block that should include it. */
  private PendingTransaction lookUpDespiteLag(TransactionId id, boolean isBlockExpected)
      throws AlgodException {
    for (int retry = 0; retry < LAG_RETRIES; retry++) {
      try {
        PendingTransaction found = pendingTransaction(id);
        if (!isBlockExpected || found.confirmedRound() != 0) {
          return found;
        }
      } catch (AlgodException.NotFound unknown) {
        // Another algod behind the same load balancer may know the transaction, so try again.
      }
      pause(retry);
    }
    return pendingTransaction(id);
  }

  private void pause(int retry) throws AlgodException {
    try {
      Thread.sleep(Duration.ofNanos(Backoff.delay(LAG_PAUSE_MIN.toNanos(), retry)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unreachable("interrupted");
    }
  }

  private AlgodException unreachable(String reason) {
    return new AlgodException.Unreachable("algod at " + name() + ": " + reason);
  }

  private boolean isConfirmed(SignedGroup group, long lastRound) throws AlgodException {
    PendingTransaction first =
        lookUpDespiteLag(group.ids().getFirst(), lastRound >= group.lastValid());
    if (first.confirmedRound() != 0) {
      return true;
    }
    if (!first.poolError().isEmpty()) {
      throw new AlgodException.Rejected(first.poolError());
    }
    if (lastRound >= group.lastValid()) {
      throw new AlgodException.Rejected("the group expired after round " + group.lastValid());
    }
    return false;
  }

  private static long minFee(Json params) {
    long fee = params.uint63("min-fee");
    if (fee > MIN_FEE_MAX) {
      throw new IllegalArgumentException(
          "the min-fee of " + fee + " microALGO exceeds the limit of " + MIN_FEE_MAX);
    }
    return fee;
  }

  static String parameter(Bytes bytes) {
    return URLEncoder.encode("b64:" + bytes.toBase64String(), StandardCharsets.UTF_8);
  }

  private <T> T json(String path, Function<Json, T> decode) throws AlgodException {
    return path.contains("&round=")
        ? http.get(path, body -> decode.apply(Json.parse(body)))
        : http.getCurrent(path, decode);
  }

  /**
   * Tells apart the reasons for which algod's pool refuses a group, which all have the HTTP status
   * 400. The patterns match from the start, because a failing application chooses part of the text.
   */
  enum PoolRefusal {
    /** The pool is full, congested or not running, and has not evaluated the group. */
    BUSY,

    /** The group's first valid round is ahead of this algod, which may be a lagging backend. */
    EARLY,
    /**
     * The refusal is of a kind that the pool also gives if the same group is already in the pool or
     * in a block.
     */
    MAYBE_REPEATED,
    FAILED;

    private static final String PREFIX = "(TransactionPool\\.\\w+: )*";

    private static final Pattern BUSY_REASON =
        Pattern.compile(
            PREFIX
                + "(transaction pool has reached capacity|transaction pool is shutting down"
                + "|no pending block evaluator|fee \\{?\\d+}? below threshold)");

    private static final Pattern REPEATED_REASON =
        Pattern.compile(
            PREFIX
                + "(transaction already in ledger|transaction \\w+ using an overlapping lease|txn dead)");

    private static final Pattern ROUNDS =
        Pattern.compile(
            PREFIX + "txn dead: round (?<next>\\d{1,18}) outside of (?<first>\\d{1,18})--");

    /** Returns whether the reason says that the pool or a block holds this very transaction. */
    static boolean isRepeatOf(TransactionId id, String reason) {
      return reason.matches(PREFIX + "transaction already in ledger: " + id);
    }

    static PoolRefusal of(String reason) {
      Matcher rounds = ROUNDS.matcher(reason);
      if (rounds.lookingAt()
          && Long.parseLong(rounds.group("next")) < Long.parseLong(rounds.group("first"))) {
        return EARLY;
      }
      if (BUSY_REASON.matcher(reason).lookingAt()) {
        return BUSY;
      }
      return REPEATED_REASON.matcher(reason).lookingAt() ? MAYBE_REPEATED : FAILED;
    }
  }
}
