package dev.mallard.chain.http;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Sends requests with a JDK client that a program passed to the deprecated constructor. */
@SuppressWarnings("deprecation")
final class JdkSender implements Sender {
  private final AddressFailover addresses;

  JdkSender(URI url, HttpClient client, Duration timeout) {
    this.addresses = new AddressFailover(url, client, timeout);
  }

  @Override
  public Optional<Proxy> proxy() {
    return Optional.empty();
  }

  @Override
  public Response send(Request request) throws IOException {
    if (request.kind() != Request.Kind.REPEATABLE) {
      throw new IOException("this request needs an endpoint with an HttpTransport");
    }
    return addresses.call(route -> {
      try {
        return exchange(route, request);
      } catch (NoResponseException failure) {
        if (failure.reason() != NoResponseException.Reason.DROPPED) {
          throw failure;
        }
        return exchange(route, request);
      }
    });
  }

  private static Response exchange(HostRoute route, Request request) throws IOException {
    HttpRequest.Builder sent = HttpRequest.newBuilder(request.url()).timeout(request.timeout());
    request.headers().forEach(sent::header);
    request
        .body()
        .ifPresent(body -> sent.POST(HttpRequest.BodyPublishers.ofByteArray(body.toArrayUnsafe())));
    HttpResponse.BodyHandler<byte[]> limited =
        HttpResponse.BodyHandlers.limiting(
            HttpResponse.BodyHandlers.ofByteArray(), request.responseBytesMax());
    HttpResponse<byte[]> response =
        Deadline.after(request.timeout())
            .await(
                route.client().sendAsync(route.request(sent.build()), limited),
                cause -> toIoException(cause, request));
    return new Response(
        response.statusCode(),
        response.headers()::firstValue,
        Bytes.wrap(response.body()),
        Optional.empty());
  }

  private static IOException toIoException(Throwable cause, Request request) {
    return String.valueOf(cause.getMessage()).contains("exceed")
        ? new HttpEndpoint.TooLongException(request.responseBytesMax())
        : ConnectionFailure.of(
            cause,
            !ConnectionFailure.isNotConnected(cause),
            ConnectionFailure.RPC_CA_SETTING,
            request.redactor());
  }
}
