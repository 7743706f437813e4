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
import java.util.Locale;
import java.util.Optional;

/**
 * Sends requests to a remote signer. The private certificate authorities that are configured for
 * RPC endpoints are not trusted for the signer.
 */
final class SignerTransport implements RemoteKey.Transport {
  private static final int RESPONSE_BYTES_MAX = 1024;
  private static final int NOT_FOUND = 404;
  private static final String KEYS = "/api/v1/eth1/publicKeys";

  /** The maximum size of the signer's list of public keys, which fits about 30,000 keys. */
  private static final int LIST_BYTES_MAX = 4 << 20;

  private final HttpEndpoint signer;
  private final Duration timeout;
  private final String setting;

  /** Creates a transport whose errors name the settings with the given prefix. */
  SignerTransport(URI url, Optional<CaFile> ca, Duration timeout, String setting) {
    this.setting = setting;
    HttpTransport transport =
        HttpTransport.trusting(() -> ServerTrust.only(ca), setting + "-ca-file");
    this.signer = new HttpEndpoint(url, transport, timeout, RESPONSE_BYTES_MAX);
    this.timeout = timeout;
  }

  @Override
  public String post(String path, String json) throws IOException {
    try {
      // A retry is harmless, because it only signs the same data again. Each request has its own
      // throttle, so that one long Retry-After cannot keep the node from signing; RemoteKey backs
      // off between requests.
      byte[] body = signer.throttled(timeout).post(path, json.getBytes(StandardCharsets.US_ASCII));
      return new String(body, StandardCharsets.US_ASCII);
    } catch (HttpStatusException refusal) {
      throw new IOException(
          refusal.status() == NOT_FOUND
              ? unknownKey()
              : "responded with status "
                  + refusal.status()
                  + " and no signature; check the signer's log",
          refusal);
    }
  }

  @Override
  public void requireListed(String keyId) throws IOException {
    byte[] list = signer.withLimits(timeout, LIST_BYTES_MAX).getOrThrow(KEYS);
    if (!new String(list, StandardCharsets.US_ASCII).toLowerCase(Locale.ROOT).contains(keyId)) {
      throw new IOException(unknownKey());
    }
  }

  private String unknownKey() {
    return "unknown key; set " + setting + "-key to one of the keys listed at the signer's " + KEYS;
  }
}
