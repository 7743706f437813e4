package dev.mallard.testnet.epochs;

import java.io.IOException;
import org.web3j.protocol.core.RemoteFunctionCall;

/** Calls view functions of the generated contract wrappers. */
public final class Views {
  private Views() {}

  /** The decoded result; a revert is an {@link IOException} too. */
  public static <T> T ask(RemoteFunctionCall<T> view) throws IOException {
    try {
      return view.send();
    } catch (IOException away) {
      throw away;
    } catch (Exception refused) { // web3j declares no less
      throw new IOException(String.valueOf(refused.getMessage()), refused);
    }
  }
}
