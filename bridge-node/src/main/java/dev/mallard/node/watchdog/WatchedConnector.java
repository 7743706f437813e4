package dev.mallard.node.watchdog;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.node.reload.ForwardingConnector;
import dev.mallard.node.reload.View;
import java.util.function.Function;

/** The follower's view of the connector, in which every method that may block is a watched call. */
final class WatchedConnector extends ForwardingConnector {
  private final WatchedPart part;
  private final ChainConnector chain;

  WatchedConnector(WatchedPart part, ChainConnector chain) {
    this.part = part;
    this.chain = chain;
  }

  @Override
  protected <R> R get(Function<ChainConnector, R> call) {
    return call.apply(chain);
  }

  @Override
  protected <R> R request(
      String subject, View.Call<ChainConnector, R, ChainUnavailableException> call)
      throws ChainUnavailableException {
    return part.call(subject, () -> call.on(chain));
  }
}
