package dev.mallard.testnet.convergence;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.config.SecretFile;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.family.Families;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.chain.AlgodChain;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/** A development algod, which makes a block for each group of transactions. */
final class AlgorandTestChain implements TestChain {
  static final RsmId ID = new RsmId(4_160);
  static final long UNIT = 1_000;

  /**
   * One test unit of the EVM chain's native token, in base units of its wrapped asset, which has 8
   * decimals.
   */
  private static final long ETHER_UNIT = 10_000;

  private static final long FEE_MAX = 100_000_000;

  private final RsmId remote;
  private final Origin ether;
  private final Path folder;
  private final DevAlgod algod;
  private final Signer user = AlgodChain.testAccount(0);
  private AlgorandChain chain;
  private TokenClient tokens;
  private long nextRound = 1;
  private long nonce;

  AlgorandTestChain(RsmId remote, Path folder) throws IOException {
    this.remote = remote;
    this.ether = new Origin(remote, BridgeAddress.ZERO);
    this.folder = Files.createDirectories(folder.resolve("algod"));
    this.algod = DevAlgod.start(this.folder);
    algod.fund(user.address(), 1_000_000 * AlgodChain.ALGO);
    algod.fund(AlgodChain.testAccount(1).address(), 1_000 * AlgodChain.ALGO);
    // Algod's clock gains a second with each block. It starts at most 30 minutes behind the wall
    // clock, and so ahead of anvil's clock, which is an hour behind.
    Instant newest = algod.client().block(algod.client().status().lastRound()).timestamp();
    Duration behind = Duration.between(newest, Instant.now()).minusMinutes(30);
    if (behind.isPositive()) {
      algod.advanceTime(behind);
    }
    algod.setSecondsPerBlock(1);
  }

  @Override
  public StreamId outgoing() {
    return new StreamId(ID, remote);
  }

  @Override
  public String deployOptions() throws IOException {
    Path token = folder.resolve("token");
    SecretFile.write(token, algod.token());
    return "--chain-id " + ID + " --rpc " + algod.url() + " --rpc-token-file " + token;
  }

  @Override
  public void open(Path chainFile) throws IOException {
    chain = AlgorandChain.connect((AlgorandChainFile) Families.read(chainFile));
    tokens = chain.tokens().client();
    run(List.of(Transaction.optIn(user, chain.tokens().token(ether).orElseThrow().asset())));
    run(tokens.addSlots(user, remote, 64));
  }

  @Override
  public void makeBlock() throws IOException {
    algod.makeBlock();
  }

  @Override
  public String user() {
    return user.address().toString();
  }

  @Override
  public Bytes recipient(boolean isPayable) {
    // Only the user has opted in to the wrapped asset.
    return (isPayable ? user : AlgodChain.testAccount(1)).address().bytes();
  }

  @Override
  public MessageId transfer(long units, Bytes recipient, long deadline) throws IOException {
    return sentIn(
        run(
            tokens.send(
                user,
                FEE_MAX,
                new TokenClient.Transfer(
                    0,
                    BigInteger.valueOf(units * UNIT),
                    remote,
                    recipient,
                    user.address(),
                    ++nonce,
                    deadline,
                    0))));
  }

  @Override
  public MessageId send(BridgeAddress recipient, int flags) throws IOException {
    return sentIn(
        run(
            chain
                .apps()
                .outbox()
                .send(
                    user,
                    FEE_MAX,
                    new OutboxClient.Message(remote, recipient, 50_000, flags, 0, Bytes.of(0)))));
  }

  private MessageId sentIn(ExecutedTransaction call) {
    return EventDecoder.events(chain.apps(), call).stream()
        .filter(AppEvent.Sent.class::isInstance)
        .map(sent -> new MessageId(outgoing(), ((AppEvent.Sent) sent).entry().index()))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void limit(boolean isLimited) throws IOException {
    run(
        List.of(
            limit(ether, isLimited ? PAYOUT_LIMIT * ETHER_UNIT : 0),
            limit(Origin.ofAsset(ID, 0), isLimited ? REFUND_LIMIT * UNIT : 0)));
  }

  private Transaction limit(Origin token, long capacity) {
    return tokens.setLimit(
        user,
        token,
        remote,
        BigInteger.valueOf(capacity),
        BigInteger.valueOf(Math.min(1, capacity)));
  }

  @Override
  public void release(String payout) throws IOException {
    run(List.of(tokens.release(user, BridgeAddress.fromHex(payout), user.address())));
  }

  @Override
  public void cancel(String payout) throws IOException {
    run(List.of(tokens.cancel(user, BridgeAddress.fromHex(payout))));
  }

  private ExecutedTransaction run(List<Transaction> calls) throws IOException {
    return new BridgeCaller(algod.client(), chain.apps()).execute(user, calls).getLast();
  }

  @Override
  public void readEvents(Oracle oracle) throws IOException {
    for (long last = algod.client().status().lastRound(); nextRound <= last; nextRound++) {
      var block = algod.client().block(nextRound);
      for (var entry : block.transactions()) {
        Facts.At at =
            new Facts.At(entry.id().bytes().toHexString(), block.timestamp().toEpochMilli());
        EventDecoder.events(chain.apps(), entry.transaction())
            .forEach(event -> readMessage(oracle, event, at));
        TokenEvent.of(tokens, entry.transaction()).forEach(event -> readTransfer(oracle, event));
      }
    }
  }

  private void readMessage(Oracle oracle, AppEvent event, Facts.At at) {
    switch (event) {
      case AppEvent.Sent sent -> {
        Facts facts = oracle.of(outgoing(), sent.entry().index());
        facts.sent = at;
        facts.flags = sent.entry().flags();
      }
      case AppEvent.Settled settled -> {
        Facts facts = oracle.of(outgoing().reverse(), settled.index());
        facts.executed = at;
        facts.outcome = settled.outcome();
      }
      case AppEvent.ReceiptReceived received -> {
        for (int i = 0; i < received.outcomes().size(); i++) {
          oracle.of(outgoing(), received.firstIndex() + i).receipts.add(at);
        }
      }
      case AppEvent.AnswerReceived answer -> oracle.of(outgoing(), answer.index()).receipts.add(at);
      default -> {}
    }
  }

  private void readTransfer(Oracle oracle, TokenEvent event) {
    Function<Boolean, Facts.Payout> payout =
        isRefund ->
            isRefund
                ? oracle.of(outgoing(), event.index()).refund
                : oracle.of(outgoing().reverse(), event.index()).payout;
    switch (event) {
      case TokenEvent.Sent sent -> oracle.of(outgoing(), sent.index()).isTransfer = true;
      case TokenEvent.Delayed delayed ->
          payout.apply(delayed.isRefund()).delay(delayed.payout().toHex());
      case TokenEvent.Paid paid -> payout.apply(paid.isRefund()).state = Facts.Payment.PAID;
      case TokenEvent.Cancelled cancelled ->
          payout.apply(cancelled.isRefund()).state = Facts.Payment.CANCELLED;
    }
  }

  @Override
  public void close() {
    algod.close();
  }
}
