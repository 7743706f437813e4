package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.scenarios.demo.message.ChainHistory.Result;
import dev.mallard.testnet.scenarios.demo.token.EvmHolder;
import dev.mallard.testnet.scenarios.demo.token.TokenHolder;
import dev.mallard.testnet.scenarios.demo.workload.ChainUser;
import java.io.IOException;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;

/** Sends and receives the demo's messages on an EVM chain. */
final class EvmUser implements MessageUser {
  private final ChainUser user;
  private final NetworkState.Contracts contracts;
  private final RsmId remote;
  private final String recorder;
  private final long firstBlock;

  EvmUser(Side side, RsmId remote) throws IOException {
    this.user = new ChainUser(side);
    this.contracts = side.deployed();
    this.remote = remote;
    this.recorder = user.deployRecorder();
    this.firstBlock = user.chain().latestBlock();
  }

  @Override
  public BridgeAddress recipient(MessageOrder.Kind kind) {
    return switch (kind) {
      case ACCEPTED, OVERSIZED -> BridgeAddress.fromHex(recorder);
      case REJECTED -> BridgeAddress.fromHex(contracts.reverting());
      case MISSING_RECIPIENT -> MISSING;
    };
  }

  @Override
  public void send(BridgeAddress recipient, Bytes payload) throws IOException {
    user.sendMessage(
        remote.value(), recipient.toHex(), GAS_LIMIT, OutboxEntry.ANSWER, payload.toArray());
  }

  @Override
  public TokenHolder openHolder() throws IOException {
    return new EvmHolder(user, remote);
  }

  /** Reads all logs again, because blocks that are not final may have been replaced. */
  @Override
  public ChainHistory history() throws IOException {
    ChainHistory history = ChainHistory.empty();
    for (Log log : logs(contracts.inbox(), Inbox.DELIVERED_EVENT)) {
      var delivery = Inbox.getDeliveredEventFromLog(log);
      history
          .settled()
          .addAll(
              Result.ofRange(delivery.firstIndex.longValueExact(), delivery.outcomes, block(log)));
    }
    history.settled().forEach(result -> history.accepted().add(result.index()));
    for (Log log : logs(contracts.inbox(), Inbox.RECEIPTRECEIVED_EVENT)) {
      var receipt = Inbox.getReceiptReceivedEventFromLog(log);
      history
          .receipts()
          .addAll(
              Result.ofRange(receipt.firstIndex.longValueExact(), receipt.outcomes, block(log)));
    }
    for (Log log : logs(contracts.inbox(), Inbox.ANSWERRECEIVED_EVENT)) {
      var answer = Inbox.getAnswerReceivedEventFromLog(log);
      history
          .answers()
          .add(
              new Result(
                  answer.index.longValueExact(),
                  Outcome.ofCode(answer.outcome.intValueExact()),
                  block(log)));
    }
    // These are read last, so that they include everything that the deliveries above have caused.
    for (Log log : logs(contracts.outbox(), Outbox.SENT_EVENT)) {
      var sent = Outbox.getSentEventFromLog(log);
      history
          .sent()
          .add(
              new ChainHistory.Sent(
                  sent.index.longValueExact(), Bytes.wrap(sent.payload), block(log)));
    }
    user.recorded(recorder, firstBlock)
        .forEach(log -> history.calls().add(Bytes.fromHexString(log.getData())));
    return history;
  }

  private List<Log> logs(String contract, Event event) throws IOException {
    return user.chain().logs(contract, event, firstBlock);
  }

  private static long block(Log log) {
    return log.getBlockNumber().longValueExact();
  }

  @Override
  public Heads heads() throws IOException {
    return new Heads(
        user.chain().latestBlock(),
        user.chain().node().block("finalized").map(block -> block.ref().number()).orElse(0L));
  }

  @Override
  public void close() {
    user.close();
  }
}
