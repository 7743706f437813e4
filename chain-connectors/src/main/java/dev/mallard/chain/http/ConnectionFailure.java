package dev.mallard.chain.http;

import dev.mallard.chain.Printable;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains why the JDK's HTTP client could not connect, which its own exceptions rarely state
 * clearly.
 */
public final class ConnectionFailure {
  /**
   * The setting and the flag that name the CA file for RPC endpoints, as error messages cite them.
   */
  public static final String RPC_CA_SETTING = "chain.rpc-ca-file or --rpc-ca-file";

  private static final int CAUSES_MAX = 16;

  private ConnectionFailure() {}

  /**
   * Returns an explanation if the failure needs an operator's correction: an unresolvable host
   * name, a rejected certificate, or an unusable key or trust store.
   *
   * @param caSetting the name of the setting that holds this server's CA file
   */
  public static Optional<String> misconfiguration(Throwable failure, String caSetting) {
    if (isUnresolved(failure)) {
      return Optional.of("its host name does not resolve");
    }
    return find(failure, ServerTrust.UnusableStoreException.class)
        .map(ConnectionFailure::message)
        .or(() ->
            find(failure, CertificateException.class)
                .map(refused ->
                    "its TLS certificate " + describeCertificateFailure(refused, caSetting)));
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
          + JavaStores.ignoredTrustStore().map(why -> " (" + why + ")").orElse("")
          + find(refused, CertPathValidatorException.class)
              .map(invalid -> " (" + message(invalid) + ")")
              .orElse("");
    }
    String why = message(refused);
    return why.startsWith("No subject alternative") || why.startsWith("No name matching")
        ? "is for another host: " + why
        : "was rejected: " + why;
  }

  /**
   * Describes a {@link ConnectException}, which the client throws both for a refused connection and
   * for an unreachable host.
   */
  static String notConnected(ConnectException failure) {
    boolean isUnroutable =
        has(failure, NoRouteToHostException.class)
            || causes(failure).anyMatch(cause -> message(cause).contains("unreachable"));
    return isUnroutable ? "unreachable: no route to its address" : "connection refused";
  }

  static boolean isUnresolved(Throwable failure) {
    return has(failure, UnresolvedAddressException.class)
        || has(failure, UnknownHostException.class);
  }

  /** Returns whether the connection attempt failed or the HTTP client timed out. */
  static boolean isNotConnected(Throwable failure) {
    return has(failure, ConnectException.class) || has(failure, HttpTimeoutException.class);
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
