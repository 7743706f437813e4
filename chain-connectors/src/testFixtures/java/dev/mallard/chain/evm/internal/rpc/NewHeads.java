package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.http.HttpTransport;
import dev.mallard.chain.http.WebSocketConnection;
import java.io.IOException;
import java.net.URI;

/** Makes one attempt of a node's new-head subscription, and throws the failure that a node logs. */
public final class NewHeads {
  private NewHeads() {}

  public static String firstNotification(URI url, RpcLimits limits) throws IOException {
    try (HttpTransport http = HttpTransport.forRpcs(limits.connectTimeout());
        NewHeadSubscription heads = new NewHeadSubscription(url, http, limits, _ -> {});
        WebSocketConnection socket = heads.connect()) {
      heads.subscribe(socket);
      return heads.receive(socket);
    }
  }
}
