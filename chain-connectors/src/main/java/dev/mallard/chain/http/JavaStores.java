package dev.mallard.chain.http;

import dev.mallard.chain.TextFile;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Reads the key store and the trust store that the {@code javax.net.ssl} system properties name.
 * Unlike the JDK, it also accepts a PEM file as the trust store.
 */
public final class JavaStores {
  private static final String TRUST_STORE = "javax.net.ssl.trustStore";
  private static final String KEY_STORE = "javax.net.ssl.keyStore";

  /** The name of a store that is not a file, such as a PKCS#11 token. */
  private static final String NO_FILE = "NONE";

  private JavaStores() {}

  /**
   * Returns the certificates in {@code javax.net.ssl.trustStore}, by default the JDK's public CAs.
   *
   * @throws IOException if the store is unusable; the message names the property
   */
  public static List<X509Certificate> trusted() throws IOException {
    String name = System.getProperty(TRUST_STORE, "");
    File file = new File(name);
    if (!name.isEmpty() && !name.equals(NO_FILE) && !(file.isFile() && file.canRead())) {
      // The JDK would silently trust its public CAs instead.
      throw new IOException(TRUST_STORE + ": " + name + " is not a readable file");
    }
    try {
      return isTrustStorePem()
          ? CaFile.read(file.toPath()).certificates()
          : inKeyStore(name.isEmpty() ? "the JDK's cacerts" : name);
    } catch (IOException unusable) {
      throw new IOException(TRUST_STORE + ": " + unusable.getMessage(), unusable);
    }
  }

  private static List<X509Certificate> inKeyStore(String name) throws IOException {
    TrustManagerFactory factory;
    try {
      factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init((KeyStore) null);
    } catch (GeneralSecurityException e) {
      throw new IOException(
          name + " is neither a PEM file nor a store that opens with " + TRUST_STORE + "Password",
          e);
    }
    List<X509Certificate> certificates =
        Stream.of(factory.getTrustManagers())
            .filter(X509TrustManager.class::isInstance)
            .flatMap(manager -> Stream.of(((X509TrustManager) manager).getAcceptedIssuers()))
            .toList();
    if (certificates.isEmpty()) {
      throw new IOException(
          ("no certificate can be read from " + name)
              + ("; a store that keytool made needs " + TRUST_STORE + "Password"));
    }
    return certificates;
  }

  static boolean isTrustStorePem() {
    File file = new File(System.getProperty(TRUST_STORE, ""));
    try {
      return file.isFile() && TextFile.read(file.toPath()).contains("-----BEGIN ");
    } catch (IOException notText) {
      return false;
    }
  }

  /**
   * Returns key managers for the client certificates in {@code javax.net.ssl.keyStore}, for mutual
   * TLS.
   */
  static KeyManager[] keys() throws IOException {
    String name = System.getProperty(KEY_STORE, "");
    String type = System.getProperty(KEY_STORE + "Type", KeyStore.getDefaultType());
    String provider = System.getProperty(KEY_STORE + "Provider", "");
    String secret = System.getProperty(KEY_STORE + "Password", "");
    char[] password = secret.isEmpty() ? null : secret.toCharArray();
    boolean isFile = !name.isEmpty() && !name.equals(NO_FILE);
    try (InputStream in = isFile ? new FileInputStream(name) : null) {
      KeyStore store =
          provider.isEmpty() ? KeyStore.getInstance(type) : KeyStore.getInstance(type, provider);
      store.load(in, password);
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, type.equals("PKCS11") ? null : password);
      return factory.getKeyManagers();
    } catch (GeneralSecurityException | IOException e) {
      throw new IOException(KEY_STORE + ": " + name + " cannot be opened: " + e.getMessage(), e);
    }
  }
}
