package dev.mallard.chain.http;

import dev.mallard.chain.Printable;
import dev.mallard.chain.http.NoResponseException.Reason;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.proxy.ProxyConnectException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Explains why a request got no response, which an HTTP client's exceptions rarely state clearly.
 */
public final class ConnectionFailure {
  /**
   * The setting and the flag that name the CA file for RPC endpoints, as error messages cite them.
   */
  public static final String RPC_CA_SETTING = "chain.rpc-ca-file or --rpc-ca-file";

  static final String UNRESOLVED = "its host name does not resolve";

  private static final int CAUSES_MAX = 16;
  private static final int MESSAGE_CHARS_MAX = 200;

  /** Netty states the status of a proxy's refusal only in its exception's message. */
  private static final Pattern PROXY_STATUS = Pattern.compile("status: ([0-9]{3})");

  private ConnectionFailure() {}

  /**
   * Returns an explanation if the failure needs an operator's correction: an unresolvable host
   * name, a rejected certificate, or an unusable key or trust store.
   *
   * @param caSetting the name of the setting that holds this server's CA file
   */
  public static Optional<String> misconfiguration(Throwable failure, String caSetting) {
    if (isUnresolved(failure)) {
      return Optional.of(UNRESOLVED);
    }
    return find(failure, ServerTrust.UnusableStoreException.class)
        .map(ConnectionFailure::message)
        .or(() ->
            find(failure, CertificateException.class)
                .map(refused ->
                    "its TLS certificate " + describeCertificateFailure(refused, caSetting)));
  }

  /**
   * Converts a client's exception. The cause is dropped if it may quote the server, because the
   * server may have echoed a secret.
   */
  static NoResponseException of(
      Throwable cause, boolean isConnected, String caSetting, UnaryOperator<String> redactor) {
    Optional<String> misconfiguration = misconfiguration(cause, caSetting);
    if (misconfiguration.isPresent()) {
      return new NoResponseException(Reason.MISCONFIGURED, misconfiguration.get(), cause);
    }
    Optional<Throwable> ofProxy = find(cause, ProxyConnectException.class);
    if (ofProxy.isPresent()) {
      return ofProxy(ofProxy.get());
    }
    if (has(cause, ConnectTimeoutException.class)) {
      return new NoResponseException(
          Reason.NOT_CONNECTED, "unreachable: HTTP connect timed out", cause);
    }
    if (!isConnected && cause instanceof SocketException) {
      return new NoResponseException(Reason.NOT_CONNECTED, notConnected(cause), cause);
    }
    if (has(cause, SslHandshakeTimeoutException.class)) {
      return new NoResponseException(Reason.NOT_CONNECTED, "unreachable: TLS handshake timed out");
    }
    if (has(cause, NotSslRecordException.class)) {
      return new NoResponseException(Reason.TLS, "it does not use TLS: is its URL http or ws?");
    }
    Reason reason = cause instanceof SSLException && !isConnected ? Reason.TLS : Reason.DROPPED;
    Throwable root = causes(cause).toList().getLast();
    String why = Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
    // Netty quotes a malformed line in part or in upper case, where a secret would not be found.
    boolean isMalformed = has(cause, IllegalArgumentException.class) && isConnected;
    String shown = isMalformed ? "its response is not valid HTTP" : redactor.apply(why);
    return new NoResponseException(
        reason,
        (reason == Reason.TLS ? "its TLS handshake failed: " : "unreachable: ")
            + Printable.cut(Printable.of(shown), MESSAGE_CHARS_MAX));
  }

  private static NoResponseException ofProxy(Throwable refusal) {
    Matcher status = PROXY_STATUS.matcher(message(refusal));
    if (!status.find()) {
      return new NoResponseException(Reason.NOT_CONNECTED, "the proxy opened no tunnel");
    }
    return status.group(1).equals("407")
        ? proxyLoginRefused()
        : new NoResponseException(
            Reason.NOT_CONNECTED, "the proxy refused a tunnel with status " + status.group(1));
  }

  static NoResponseException proxyLoginRefused() {
    return new NoResponseException(
        Reason.MISCONFIGURED, "the proxy needs a valid user and password in its URL");
  }

  private static String describeCertificateFailure(Throwable refused, String caSetting) {
    if (has(refused, CertificateExpiredException.class)) {
      return "has expired: renew it, or correct this machine's clock";
    }
    if (has(refused, CertificateNotYetValidException.class)) {
      return "is not valid yet: check this machine's clock";
    }
    if (has(refused, CertPathBuilderException.class)
        || has(refused, CertPathValidatorException.class)) {
      return "is not trusted: specify its CA's PEM file in "
          + caSetting
          + find(refused, CertPathValidatorException.class)
              .map(invalid -> " (" + message(invalid) + ")")
              .orElse("");
    }
    String why = message(refused);
    return why.startsWith("No subject alternative") || why.startsWith("No name matching")
        ? "is for another host: " + why
        : "was rejected: " + why;
  }

  /** Tells a refused connection from an unreachable host, which have the same exception. */
  private static String notConnected(Throwable failure) {
    boolean isUnroutable =
        has(failure, NoRouteToHostException.class)
            || causes(failure).anyMatch(cause -> message(cause).contains("unreachable"));
    if (isUnroutable) {
      return "unreachable: no route to its address";
    }
    return failure instanceof ConnectException
        ? "connection refused"
        : "unreachable: " + message(failure);
  }

  private static boolean isUnresolved(Throwable failure) {
    return has(failure, UnresolvedAddressException.class)
        || has(failure, UnknownHostException.class);
  }

  private static String message(Throwable failure) {
    return Printable.of(String.valueOf(failure.getMessage()));
  }

  private static boolean has(Throwable failure, Class<? extends Throwable> type) {
    return find(failure, type).isPresent();
  }

  private static Optional<Throwable> find(Throwable failure, Class<? extends Throwable> type) {
    return causes(failure).filter(type::isInstance).findFirst();
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX);
  }
}
