package dev.mallard.chain.etcd;

import dev.mallard.chain.TextFile;
import dev.mallard.chain.proto.ProtoWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/**
 * What an etcd member's address says of who asks: {@code
 * https://USER@host:2379/mallard/?password-file=F&cacert=F&cert=F&key=F}. All of it may be left
 * out. The last three are PEM files, named as etcdctl names them.
 */
final class EtcdAccess {
  private static final List<String> FILES = List.of("password-file", "cacert", "cert", "key");

  private final Map<String, Path> files = new HashMap<>();
  private final String userInfo;

  EtcdAccess(URI member) throws IOException {
    this.userInfo = Objects.requireNonNullElse(member.getUserInfo(), "");
    String query = member.getQuery();
    for (String option : query == null ? new String[0] : query.split("&", -1)) {
      String[] parts = option.split("=", 2);
      if (parts.length < 2 || !FILES.contains(parts[0])) {
        throw new IOException(
            "'"
                + parts[0]
                + "' in an etcd member's address: write NAME=FILE, with one of "
                + FILES);
      }
      if (!Files.isReadable(Path.of(parts[1]))) {
        throw new IOException(
            parts[0]
                + " in an etcd member's address: write the absolute path of a file that can be read");
      }
      files.put(parts[0], Path.of(parts[1]));
    }
    if (files.containsKey("cert") != files.containsKey("key")) {
      throw new IOException("an etcd member's address has both cert and key, or neither");
    }
  }

  /** The request to log in; empty without a user. The password's file is read anew each time. */
  Optional<ProtoWriter> login() throws IOException {
    String[] parts = userInfo.split(":", 2);
    Path file = files.get("password-file");
    String password =
        file != null ? TextFile.read(file).strip() : parts.length == 2 ? parts[1] : "";
    return userInfo.isEmpty()
        ? Optional.empty()
        : Optional.of(new ProtoWriter().text(1, parts[0]).text(2, password));
  }

  /** Whom a client believes, and what it shows. */
  record Tls(TrustManagerFactory trust, SSLContext context) {}

  /** Without {@code cacert} a client believes whom Java believes. */
  Tls tls() throws IOException {
    try {
      KeyStore trusted = emptyStore();
      for (Certificate authority : certificates("cacert")) {
        trusted.setCertificateEntry("authority-" + trusted.size(), authority);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(files.containsKey("cacert") ? trusted : null);
      KeyStore own = emptyStore();
      Path key = files.get("key");
      if (key != null) {
        own.setKeyEntry("client", privateKey(key), new char[0], certificates("cert"));
      }
      KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(own, new char[0]);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return new Tls(trust, tls);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          "cacert, cert and key of an etcd member's address must be PEM files: " + e.getMessage(),
          e);
    }
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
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
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(in)
          .toArray(Certificate[]::new);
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
    throw new IOException(file + " holds no private key in PEM without a password");
  }
}
