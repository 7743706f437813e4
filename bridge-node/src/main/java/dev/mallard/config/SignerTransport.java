package dev.mallard.config;

import dev.mallard.chain.http.AddressFailover;
import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.http.ConnectionFailure;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.ServerTrust;
import dev.mallard.keys.RemoteKey;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/**
 * Sends requests to a remote signer, failing over between the IP addresses of its host. The CA
 * certificates configured for RPC endpoints are not trusted for the signer.
 */
final class SignerTransport implements RemoteKey.Transport {
  /**
   * The timeout for connecting to one IP address of the remote signer. It is shorter than the
   * default timeout of a signing request, to leave time to try another address.
   */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  private final AddressFailover addresses;

  SignerTransport(URI signer, Optional<CaFile> ca, Duration responseTimeout) {
    HttpClient client =
        HttpEndpoint.client(CONNECT_TIMEOUT).sslContext(ServerTrust.only(ca)).build();
    this.addresses = new AddressFailover(signer, client, responseTimeout);
  }

  @Override
  public HttpResponse<byte[]> send(HttpRequest request, HttpResponse.BodyHandler<byte[]> body)
      throws IOException {
    try {
      return addresses.call(route -> {
        try {
          return route.client().send(route.request(request), body);
        } catch (InterruptedException stopped) {
          Thread.currentThread().interrupt();
          throw new InterruptedIOException("interrupted");
        }
      });
    } catch (IOException failed) {
      throw ConnectionFailure.misconfiguration(failed, ConfigKey.IDENTITY_SIGNER_CA_FILE)
          .map(why -> new IOException(why, failed))
          .orElse(failed);
    }
  }
}
