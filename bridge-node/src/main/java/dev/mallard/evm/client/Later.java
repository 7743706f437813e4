package dev.mallard.evm.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.web3j.protocol.core.RemoteFunctionCall;

/** An answer that a chain still owes, so that it can be asked for others at the same time. */
public final class Later<T> {
  private final FutureTask<T> question;

  private Later(FutureTask<T> question) {
    this.question = question;
  }

  /** Asks on a virtual thread. */
  public static <T> Later<T> ask(ExpiringCache.Question<T> question) {
    FutureTask<T> task = new FutureTask<>(question::ask);
    Thread.startVirtualThread(task);
    return new Later<>(task);
  }

  /** Asks on a virtual thread. */
  public static <T> Later<T> ask(RemoteFunctionCall<T> view) {
    return ask(() -> ContractViews.ask(view));
  }

  /** Waits for it. */
  public T get() throws IOException {
    try {
      return question.get();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof IOException known) {
        throw known;
      }
      throw new IllegalStateException(failed.getCause());
    }
  }
}
