package dev.mallard.cli.signing;

import dev.mallard.chain.Printable;
import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.chain.http.HttpTransport;
import dev.mallard.chain.http.ServerTrust;
import dev.mallard.keys.WalletRpc;
import java.io.IOException;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The HTTP and IPC transports to an external wallet, such as Clef or Frame. */
final class WalletTransports {
  /**
   * How long a person has to approve a request in the wallet. It is half of the 10 minutes for
   * which {@code mallard connect}'s check of the first epoch's validators is sure to stay valid.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /**
   * The maximum size of a response. It fits the largest transaction that mempools accept, twice and
   * in hex.
   */
  private static final int RESPONSE_BYTES_MAX = 4 << 20;

  private static final int QUOTE_CHARS_MAX = 300;

  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxDocumentLength(RESPONSE_BYTES_MAX).build())
                  .build())
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private WalletTransports() {}

  /**
   * The transport to a wallet's HTTP server. The private certificate authorities that are
   * configured for RPC endpoints are not trusted for this server.
   */
  record Http(HttpEndpoint endpoint) implements WalletRpc.Transport {
    Http(URI url, Optional<CaFile> ca) {
      this(
          new HttpEndpoint(
              url,
              HttpTransport.trusting(() -> ServerTrust.only(ca), "--signer-ca-file"),
              TIMEOUT,
              RESPONSE_BYTES_MAX));
    }

    @Override
    public String name() {
      return endpoint.name();
    }

    @Override
    public JsonNode exchange(byte[] request) throws IOException {
      try {
        return JSON.readTree(post(request));
      } catch (JacksonException malformed) {
        throw new IOException("the response is not JSON", malformed);
      }
    }

    private byte[] post(byte[] request) throws IOException {
      try {
        // Every transaction names its nonce, so a repeated request cannot execute twice.
        return endpoint.post(request);
      } catch (HttpStatusException refused) {
        // Frame reports a missing permission as a JSON-RPC error with the status 401.
        if (refused.rawBody().contains("\"jsonrpc\"")) {
          return refused.rawBody().getBytes(StandardCharsets.UTF_8);
        }
        throw refused;
      }
    }

    @Override
    public String quote(String text) {
      return printable(endpoint.redact(text));
    }
  }

  /**
   * A wallet's Unix domain socket. It gives a person more time to approve than Clef's HTTP server,
   * which ends a request after 30 seconds.
   */
  record Ipc(Path socket) implements WalletRpc.Transport {
    @Override
    public String name() {
      return socket.toString();
    }

    @Override
    public JsonNode exchange(byte[] request) throws IOException {
      try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
        FutureTask<JsonNode> response =
            new FutureTask<>(() -> {
              Channels.newOutputStream(channel).write(request);
              return JSON.readValue(Channels.newInputStream(channel), JsonNode.class);
            });
        Thread.startVirtualThread(response);
        return response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      } catch (ExecutionException broken) {
        throw new IOException("the response is incomplete, or not JSON", broken);
      } catch (TimeoutException late) {
        throw new IOException("no response within " + TIMEOUT.toMinutes() + " minutes", late);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new IOException("the request was interrupted", interrupted);
      }
    }

    @Override
    public String quote(String text) {
      return printable(text);
    }
  }

  private static String printable(String text) {
    return Printable.cut(Printable.of(text), QUOTE_CHARS_MAX);
  }
}
