package dev.mallard.chain.etcd;

import dev.mallard.chain.generated.etcd.AuthenticateRequest;
import dev.mallard.chain.generated.etcd.AuthenticateResponse;
import dev.mallard.chain.http.internal.ClientLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the authentication token of each call. Thread-safe.
 *
 * <p>It logs in before a connection's first call, because etcd would otherwise act for the user
 * that a client certificate names. A token is never used on another connection: the member may have
 * been restored from a snapshot in between, and would then let a call with the old token hang
 * instead of rejecting it.
 */
final class EtcdLogin {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  /**
   * While etcd's authentication is off, the login is repeated at this interval, to notice when it
   * is switched on.
   */
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

  private final EtcdAccess access;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicReference<@Nullable Token> current = new AtomicReference<>();

  private record Token(GrpcConnection connection, String text, long issuedNanos) {
    boolean isUsableOn(GrpcConnection other) {
      return connection.equals(other)
          && (!text.isEmpty() || System.nanoTime() - issuedNanos < RECHECK_INTERVAL.toNanos());
    }
  }

  EtcdLogin(EtcdAccess access) {
    this.access = access;
  }

  /** Returns the token for an acquired connection, or an empty string if none is needed. */
  String token(GrpcConnection connection) throws IOException {
    try {
      if (!lock.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw GrpcResults.toIoException(new IOException("timeout"));
      }
    } catch (InterruptedException e) {
      throw ClientLoop.interrupted();
    }
    try {
      Token token = current.get();
      if (token == null || !token.isUsableOn(connection)) {
        token = new Token(connection, logIn(connection), System.nanoTime());
        current.set(token);
      }
      return token.text();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns whether a missing or outdated token may have caused etcd's refusal. If so, discards the
   * token, so that the next call logs in again.
   */
  boolean discardAfter(String token, EtcdException refusal) {
    boolean isCause =
        Stream.of(
                    "user name is empty",
                    "invalid auth token",
                    "revision of auth store is old",
                    "revision in header is old")
                .anyMatch(refusal::says)
            || (token.isEmpty() && refusal.says(EtcdException.DENIED));
    Token held = current.get();
    if (isCause && held != null && held.text().equals(token)) {
      current.compareAndSet(held, null);
    }
    return isCause;
  }

  private String logIn(GrpcConnection connection) throws IOException {
    Optional<AuthenticateRequest> user = access.login();
    if (user.isEmpty()) {
      return "";
    }
    connection.retain();
    try {
      return AuthenticateResponse.parseFrom(
              connection.call(
                  EtcdMethod.AUTHENTICATE.name(), user.get().toByteArray(), "", TIMEOUT))
          .getToken();
    } catch (EtcdException e) {
      if (e.says("authentication is not enabled")) {
        return "";
      }
      throw e;
    }
  }
}
