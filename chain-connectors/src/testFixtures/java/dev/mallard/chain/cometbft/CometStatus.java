package dev.mallard.chain.cometbft;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/** Queries a CometBFT node with the connector's own client. */
public final class CometStatus {
  private CometStatus() {}

  public static long height(URI url, Duration timeout) throws IOException {
    return new CometRpc(url, timeout).height();
  }
}
