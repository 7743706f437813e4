package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.scenarios.demo.message.ChainHistory.Result;
import dev.mallard.testnet.scenarios.demo.token.AlgorandHolder;
import dev.mallard.testnet.scenarios.demo.token.TokenHolder;
import dev.mallard.testnet.scenarios.demo.workload.AlgorandSender;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Sends the demo's messages on Algorand, and receives them with the example application Greeter.
 */
final class AlgorandUser implements MessageUser {
  private static final AbiMethod CREATE = AbiMethod.of("create(uint64)void");
  private static final AbiMethod SET_PEER = AbiMethod.of("set_peer(uint64,byte[20])void");
  private static final AbiMethod ON_MESSAGE =
      AbiMethod.of("on_message(uint64,uint64,byte[20],byte[])(bool,byte[])");

  private final Signer account = AlgodChain.testAccount(NetworkPlan.USER);
  private final ChainHistory history = ChainHistory.empty();
  private final Side side;
  private final AlgorandSender sender;
  private final Algod algod;
  private final BridgeApps apps;
  private final RsmId remote;
  private final long greeter;
  private long lastReadRound;

  /** Deploys a Greeter that accepts the messages of the remote sender {@code peer}. */
  AlgorandUser(Side side, RsmId remote, BridgeAddress peer) throws IOException {
    BridgeReader reader = AlgodChain.reader(side);
    this.side = side;
    this.sender = new AlgorandSender(reader, account);
    this.algod = reader.algod();
    this.apps = reader.apps();
    this.remote = remote;
    Transaction creation =
        Transaction.create(
            account, CompiledApp.load("Greeter").programs(), CREATE.encode(apps.outbox().id()));
    this.greeter =
        new BridgeCaller(algod, apps)
            .execute(account, List.of(creation))
            .getFirst()
            .applicationId();
    new BridgeCaller(algod, apps)
        .execute(account, SET_PEER.payAndCall(account, greeter, Deposits.ACCOUNT, remote, peer));
    this.lastReadRound = algod.status().lastRound();
  }

  @Override
  public BridgeAddress recipient(MessageOrder.Kind kind) {
    return kind == MessageOrder.Kind.MISSING_RECIPIENT
        ? MISSING
        : ShortAddresses.ofApplication(greeter);
  }

  @Override
  public void send(BridgeAddress recipient, Bytes payload) throws IOException {
    List<Transaction> calls =
        apps.outbox()
            .send(
                account,
                AlgorandSender.FEE_MAX,
                new OutboxClient.Message(
                    remote, recipient, GAS_LIMIT, OutboxEntry.ANSWER, 0, payload));
    sender.submit(calls);
  }

  @Override
  public TokenHolder openHolder() throws IOException {
    return new AlgorandHolder(side, remote);
  }

  @Override
  public ChainHistory history() throws IOException {
    for (long last = algod.status().lastRound(); lastReadRound < last; lastReadRound++) {
      Block block = algod.block(lastReadRound + 1);
      for (Block.Entry entry : block.transactions()) {
        EventDecoder.events(apps, entry.transaction())
            .forEach(event -> onEvent(event, block.round()));
        entry
            .transaction()
            .tree()
            .filter(call -> call.applicationId() == greeter)
            .flatMap(call -> ON_MESSAGE.decodeArguments(call.arguments()).stream())
            .forEach(arguments -> history.calls().add(arguments.bytes(3)));
      }
    }
    return history;
  }

  private void onEvent(AppEvent event, long round) {
    switch (event) {
      case AppEvent.Sent sent ->
          history
              .sent()
              .add(new ChainHistory.Sent(sent.entry().index(), sent.entry().payload(), round));
      case AppEvent.Accepted range ->
          LongStream.rangeClosed(range.firstIndex(), range.count())
              .forEach(history.accepted()::add);
      case AppEvent.Settled settled ->
          history.settled().add(new Result(settled.index(), settled.outcome(), round));
      case AppEvent.ReceiptReceived receipt ->
          history
              .receipts()
              .addAll(Result.ofRange(receipt.firstIndex(), receipt.outcomes().toArray(), round));
      case AppEvent.AnswerReceived answer ->
          history.answers().add(new Result(answer.index(), answer.outcome(), round));
      default -> {}
    }
  }

  @Override
  public Heads heads() throws IOException {
    long round = algod.status().lastRound();
    return new Heads(round, round);
  }

  @Override
  public void close() {}
}
