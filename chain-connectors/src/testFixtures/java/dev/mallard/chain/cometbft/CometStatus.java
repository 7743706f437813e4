package dev.mallard.chain.cometbft;

import java.io.IOException;
import java.net.URI;

/** Queries a CometBFT node with the connector's own client. */
public final class CometStatus {
  private CometStatus() {}

  public static long height(URI url) throws IOException {
    return new CometRpc(url).height();
  }
}
