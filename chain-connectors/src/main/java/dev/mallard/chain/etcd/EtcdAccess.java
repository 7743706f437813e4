package dev.mallard.chain.etcd;

import dev.mallard.chain.TextFile;
import dev.mallard.chain.generated.etcd.AuthenticateRequest;
import dev.mallard.chain.http.JavaStores;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509KeyManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.cert.jcajce.JcaX500NameUtil;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the client credentials that an etcd member's URL specifies: {@code
 * https://USER@host:2379/mallard/?password-file=F&cacert=F&cert=F&key=F}. All credentials are
 * optional. The last three options are PEM files, and have the same names as in etcdctl.
 * Thread-safe.
 */
final class EtcdAccess {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdAccess.class);
  private static final List<String> FILE_OPTIONS =
      List.of("password-file", "cacert", "cert", "key");

  private final Map<String, Path> files = new HashMap<>();
  private final String userInfo;
  private @Nullable Tls lastGood;
  private boolean hasWarned;

  EtcdAccess(URI member) throws IOException {
    this.userInfo = Objects.requireNonNullElse(member.getUserInfo(), "");
    String query = member.getQuery();
    for (String option : query == null ? new String[0] : query.split("&", -1)) {
      String[] parts = option.split("=", 2);
      if (parts.length < 2 || !FILE_OPTIONS.contains(parts[0])) {
        throw new IOException(
            "invalid option '"
                + parts[0]
                + "' in an etcd member's address: write NAME=FILE, where NAME is one of "
                + FILE_OPTIONS);
      }
      if (!Files.isReadable(Path.of(parts[1]))) {
        throw new IOException(
            parts[0]
                + " in an etcd member's address: expected the absolute path of a readable file");
      }
      files.put(parts[0], Path.of(parts[1]));
    }
    if (files.containsKey("cert") != files.containsKey("key")) {
      throw new IOException("an etcd member's address must have both cert and key, or neither");
    }
  }

  /**
   * Returns the authentication request. Returns empty if the URL has no user, or if it has no
   * password and its user is the one that the client certificate names. Each call reads the
   * password file again.
   */
  Optional<AuthenticateRequest> login() throws IOException {
    String[] parts = userInfo.split(":", 2);
    Path file = files.get("password-file");
    String password =
        file != null ? TextFile.read(file).strip() : parts.length == 2 ? parts[1] : "";
    return userInfo.isEmpty() || (password.isEmpty() && isCertificateOf(parts[0]))
        ? Optional.empty()
        : Optional.of(
            AuthenticateRequest.newBuilder().setName(parts[0]).setPassword(password).build());
  }

  private boolean isCertificateOf(String user) throws IOException {
    if (!files.containsKey("cert")) {
      return false;
    }
    X509KeyManager keys = (X509KeyManager) tls().keys().getKeyManagers()[0];
    X500Name subject = JcaX500NameUtil.getSubject(keys.getCertificateChain("client")[0]);
    return Stream.of(subject.getRDNs(BCStyle.CN))
        .anyMatch(name -> name.getFirst().getValue().toString().equals(user));
  }

  /** The authorities that the client trusts, and the certificate that it presents. */
  record Tls(TrustManagerFactory trust, KeyManagerFactory keys, SSLContext context) {}

  /**
   * Returns the TLS configuration. Each call reads the files again, so that new connections use
   * renewed certificates. If the files are unusable, for example during their replacement, the last
   * valid configuration is returned.
   */
  synchronized Tls tls() throws IOException {
    try {
      lastGood = readTls();
      hasWarned = false;
    } catch (IOException e) {
      if (lastGood == null) {
        throw e;
      }
      if (!hasWarned) {
        LOG.warn(
            "cannot reload the TLS files for etcd; keeping the previous certificates: {}",
            e.getMessage());
        hasWarned = true;
      }
    }
    return lastGood;
  }

  /**
   * Reads the TLS files. Without {@code cacert}, the client trusts the JVM's default authorities.
   */
  private Tls readTls() throws IOException {
    try {
      KeyStore trusted = emptyStore();
      List<? extends Certificate> authorities =
          files.containsKey("cacert") ? List.of(certificates("cacert")) : JavaStores.trusted();
      for (Certificate authority : authorities) {
        trusted.setCertificateEntry("authority-" + trusted.size(), authority);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(trusted);
      KeyStore keyStore = emptyStore();
      Path key = files.get("key");
      if (key != null) {
        PrivateKey secret = privateKey(key);
        Certificate[] chain = certificates("cert");
        if (!isKeyPair(secret, chain[0])) {
          throw new IOException(key + " is not the key of the certificate in " + files.get("cert"));
        }
        keyStore.setKeyEntry("client", secret, new char[0], chain);
      }
      KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(keyStore, new char[0]);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return new Tls(trust, keys, tls);
    } catch (GeneralSecurityException | IllegalArgumentException | IllegalStateException e) {
      throw new IOException(
          "cacert, cert and key of an etcd member's address must be PEM files: " + e.getMessage(),
          e);
    }
  }

  private static boolean isKeyPair(PrivateKey key, Certificate certificate)
      throws GeneralSecurityException {
    String algorithm = certificate.getPublicKey().getAlgorithm();
    Signature proof =
        Signature.getInstance(
            switch (algorithm) {
              case "RSA" -> "SHA256withRSA";
              case "EC" -> "SHA256withECDSA";
              default -> algorithm;
            });
    try {
      proof.initSign(key);
      byte[] signature = proof.sign();
      proof.initVerify(certificate.getPublicKey());
      return proof.verify(signature);
    } catch (InvalidKeyException | SignatureException wrongKeyType) {
      return false;
    }
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    // JKS is used instead of PKCS12, whose slow key derivation would protect nothing, because the
    // store stays in memory.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  private Certificate[] certificates(String option) throws GeneralSecurityException, IOException {
    Path file = files.get(option);
    if (file == null) {
      return new Certificate[0];
    }
    try (InputStream in =
        new ByteArrayInputStream(TextFile.read(file).getBytes(StandardCharsets.UTF_8))) {
      Certificate[] found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(in)
              .toArray(Certificate[]::new);
      if (found.length == 0) {
        throw new IOException(file + " holds no certificate");
      }
      return found;
    }
  }

  private static PrivateKey privateKey(Path file) throws IOException {
    try (PEMParser pem = new PEMParser(new StringReader(TextFile.read(file)))) {
      for (Object part = pem.readObject(); part != null; part = pem.readObject()) {
        Object content = part instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : part;
        if (content instanceof PrivateKeyInfo key) {
          return new JcaPEMKeyConverter().getPrivateKey(key);
        }
      }
    }
    throw new IOException(file + " holds no unencrypted PEM private key");
  }
}
