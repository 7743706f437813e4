package dev.mallard.testnet.harness;

import java.io.IOException;
import org.web3j.protocol.core.RemoteFunctionCall;

/** Reads contracts through their generated wrappers, independently of the node's readers. */
public final class Wrappers {

  private Wrappers() {}

  /** Calls a view and returns its result. Every failure is thrown as an {@code IOException}. */
  public static <T> T callView(RemoteFunctionCall<T> view) throws IOException {
    try {
      return view.send();
    } catch (IOException e) {
      throw e;
    } catch (Exception refused) { // web3j declares the general Exception.
      throw new IOException(String.valueOf(refused.getMessage()), refused);
    }
  }
}
