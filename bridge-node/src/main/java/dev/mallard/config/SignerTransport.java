package dev.mallard.config;

import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.chain.http.HttpTransport;
import dev.mallard.chain.http.ServerTrust;
import dev.mallard.keys.RemoteKey;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/** Sends requests to a remote signer. The CAs of RPC endpoints are not trusted for it. */
final class SignerTransport implements RemoteKey.Transport {
  private static final int RESPONSE_BYTES_MAX = 1024;
  private static final int NOT_FOUND = 404;

  private final HttpEndpoint signer;
  private final Duration timeout;

  SignerTransport(URI url, Optional<CaFile> ca, Duration timeout) {
    HttpTransport transport =
        HttpTransport.trusting(() -> ServerTrust.only(ca), ConfigKey.IDENTITY_SIGNER_CA_FILE);
    this.signer = new HttpEndpoint(url, transport, timeout, RESPONSE_BYTES_MAX);
    this.timeout = timeout;
  }

  @Override
  public String post(String path, String json) throws IOException {
    try {
      // Signing the same data again is harmless. Each request has its own throttle, so that one
      // long Retry-After cannot keep the node from signing; RemoteKey backs off between requests.
      byte[] body = signer.throttled(timeout).post(path, json.getBytes(StandardCharsets.US_ASCII));
      return new String(body, StandardCharsets.US_ASCII);
    } catch (HttpStatusException refusal) {
      throw new IOException(
          refusal.status() == NOT_FOUND
              ? "unknown key; set identity.signer-key to one of the keys listed at the signer's"
                  + " /api/v1/eth1/publicKeys"
              : "responded with status "
                  + refusal.status()
                  + " and no signature; check the signer's log",
          refusal);
    }
  }
}
