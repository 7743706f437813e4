package dev.mallard.chain.http;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Decides which CAs may certify an HTTPS server. The CAs for RPC endpoints apply to the whole
 * process, which runs a single node or command. Host names are always verified. Thread-safe.
 */
public final class ServerTrust {
  private static final Set<X509Certificate> RPC_CAS = new LinkedHashSet<>();
  private static @Nullable SSLContext rpcContext;

  private ServerTrust() {}

  /**
   * Trusts the file's CAs for RPC endpoints, in addition to {@link JavaStores#trusted}. This
   * applies to every new connection of {@link HttpTransport#forRpcs}, including transports that
   * already exist.
   */
  public static synchronized void addRpcCas(CaFile file) {
    if (RPC_CAS.addAll(file.certificates())) {
      rpcContext = null;
    }
  }

  /** Like {@link #addRpcCas}, but stops trusting the CAs that were added before. */
  public static synchronized void replaceRpcCas(List<CaFile> files) {
    RPC_CAS.clear();
    rpcContext = null;
    files.forEach(ServerTrust::addRpcCas);
  }

  /**
   * Returns a context that trusts only the file's CAs, or only the JVM's CAs if no file is given.
   */
  public static SSLContext only(Optional<CaFile> file) {
    try {
      return file.isPresent()
          ? trusting(file.get().certificates())
          : trustingDefaultsAnd(List.of());
    } catch (IOException unusable) {
      return refusing(unusable);
    }
  }

  static SSLContext forRpcs() {
    return new DelegatingSslContext(ServerTrust::currentForRpcs, Optional.empty());
  }

  private static synchronized SSLContext currentForRpcs() {
    if (rpcContext == null) {
      try {
        rpcContext = trustingDefaultsAnd(RPC_CAS);
      } catch (IOException unusable) {
        rpcContext = refusing(unusable);
      }
    }
    return rpcContext;
  }

  private static SSLContext trustingDefaultsAnd(Collection<X509Certificate> additional)
      throws IOException {
    Set<X509Certificate> all = new LinkedHashSet<>(JavaStores.trusted());
    all.addAll(additional);
    try {
      return additional.isEmpty() && !JavaStores.isTrustStorePem()
          ? SSLContext.getDefault()
          : trusting(all);
    } catch (GeneralSecurityException unusableKeyStore) {
      // The key store is unusable. The call below fails too, but its error message
      // names the system property to correct.
      return trusting(all);
    }
  }

  private static SSLContext trusting(Collection<X509Certificate> authorities) throws IOException {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (X509Certificate authority : authorities) {
        store.setCertificateEntry("ca-" + store.size(), authority);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(JavaStores.keys(), trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("TLS cannot be set up: " + e.getMessage(), e);
    }
  }

  /**
   * Returns a context that fails every handshake with the given reason. Failing at the handshake,
   * and not when the client is created, keeps plain HTTP working when a key store or trust store is
   * unusable.
   */
  private static SSLContext refusing(IOException reason) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new RefusingTrust(reason)}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime has no TLS", e);
    }
  }

  /** Thrown when a handshake fails because the local key store or trust store is unusable. */
  static final class UnusableStoreException extends CertificateException {
    private static final long serialVersionUID = 1L;

    private UnusableStoreException(IOException reason) {
      super(reason.getMessage(), reason);
    }
  }

  private record RefusingTrust(IOException reason) implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new UnusableStoreException(reason);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new UnusableStoreException(reason);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
