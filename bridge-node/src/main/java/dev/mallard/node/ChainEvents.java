package dev.mallard.node;

import dev.mallard.chain.ChainHeads;
import dev.mallard.follow.ChainListener;
import java.util.function.Consumer;

/**
 * Hands what the follower sees of the local chain to the status board. On the follower's thread.
 */
final class ChainEvents implements ChainListener {
  private final ChainStatus board;
  private final AccountWatch accounts;
  private final Consumer<ChainHeads> unfinal;
  private final Runnable onLook;
  private long newestBlock;

  /**
   * Both last ones are for people, and must return at once.
   *
   * @param unfinal shows what the newest blocks hold
   * @param onLook runs after each look at the chain
   */
  ChainEvents(
      ChainStatus board, AccountWatch accounts, Consumer<ChainHeads> unfinal, Runnable onLook) {
    this.board = board;
    this.accounts = accounts;
    this.unfinal = unfinal;
    this.onLook = onLook;
  }

  @Override
  public void onHeads(ChainHeads heads) {
    newestBlock = heads.latest().ref().number();
    board.onHeads(heads, System.currentTimeMillis());
    unfinal.accept(heads);
  }

  @Override
  public void onAnswered() {
    board.onAnswered();
    accounts.onLook(newestBlock, System.nanoTime() / 1_000_000L);
    onLook.run();
  }

  @Override
  public void onUnavailable(String reason) {
    board.onUnavailable(reason);
  }
}
