package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Sends messages between the two chains of a network, and reads both streams. */
final class MessageExchange implements AutoCloseable {
  private final NetworkState state;
  private final List<MessageUser> users;
  private final List<MessageOrder> submitted = new CopyOnWriteArrayList<>();

  /** Deploys a recipient on each chain. */
  MessageExchange(NetworkState state) throws IOException {
    this.state = state;
    this.users =
        Parallel.map(state.sides(), side -> MessageUser.open(side, state.others(side).getFirst()));
  }

  /** Returns the user of each chain, in the network's order. */
  List<MessageUser> users() {
    return users;
  }

  /** Submits a message. Each direction may have its own thread. */
  void send(MessageOrder order) throws IOException {
    users
        .get(order.route().from())
        .send(users.get(order.route().to()).recipient(order.kind()), order.payload());
    submitted.add(order);
  }

  int submitted() {
    return submitted.size();
  }

  /** Reads both chains, and returns the stream from each, in the network's order. */
  List<MessageStream> read() throws IOException {
    List<ChainHistory> histories = Parallel.map(users, MessageUser::history);
    return Route.all(2).stream()
        .map(route ->
            new MessageStream(
                route.stream(state),
                submitted.stream().filter(order -> order.route().equals(route)).toList(),
                histories.get(route.from()),
                histories.get(route.to())))
        .toList();
  }

  @Override
  public void close() {
    users.forEach(MessageUser::close);
  }
}
