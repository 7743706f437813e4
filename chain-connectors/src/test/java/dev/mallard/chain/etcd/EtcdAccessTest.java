package dev.mallard.chain.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.function.Function;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests access to an etcd member that requires client certificates, as those of Kubernetes do. */
@Tag("system")
final class EtcdAccessTest {
  @TempDir private Path folder;

  @Test
  void clientAndServerAuthenticateEachOther() throws Exception {
    Path files = issue("RSA");
    try (EtcdMember member = EtcdMember.start(folder, "https", query(files), options(files))) {
      URI url = member.url();
      assertTrue(append(url));
      Path cert = files.resolve("cert");
      assertThrows(IOException.class, () -> append(url.resolve("?cacert=" + cert)));
      assertThrows(
          IOException.class,
          () -> append(url.resolve("?cert=" + cert + "&key=" + files.resolve("key"))));
      assertThrows(
          IOException.class,
          () -> append(URI.create(url.toString().replace("127.0.0.1", "localhost"))),
          "the certificate does not name this host");
    }
  }

  /**
   * The test renews the certificate files by swapping a symbolic link, as Kubernetes does in a
   * mounted volume.
   */
  @Test
  void renewedCertificatesAreUsedWithoutARestart() throws Exception {
    Path old = issue("RSA");
    Path renewed = issue("EC");
    Path link = Files.createSymbolicLink(folder.resolve("current"), old);
    try (EtcdMember member = EtcdMember.start(folder, "https", query(link), options(link));
        EtcdClient etcd = new EtcdClient(member.url())) {
      long quota = etcd.status().quotaBytes();
      assertEquals(2L << 30, quota);
      Files.move(
          Files.createSymbolicLink(folder.resolve("next"), renewed),
          link,
          StandardCopyOption.ATOMIC_MOVE);
      member.restart();
      assertEquals(quota, etcd.status().quotaBytes());
    }
  }

  @Test
  @SuppressWarnings("try") // Closing the client makes the next call reconnect.
  void whileFilesAreHalfReplacedThePreviousOnesStayInUse() throws Exception {
    Path clientFiles = issue("EC");
    Path serverFiles = Files.createDirectory(folder.resolve("members"));
    for (String name : List.of("cert", "key")) {
      Files.copy(clientFiles.resolve(name), serverFiles.resolve(name));
    }
    String cert = Files.readString(clientFiles.resolve("cert"));
    String key = Files.readString(clientFiles.resolve("key"));
    try (EtcdMember member =
            EtcdMember.start(folder, "https", query(clientFiles), options(serverFiles));
        EtcdClient etcd = new EtcdClient(member.url())) {
      for (List<String> half :
          List.of(
              List.of("", key),
              List.of(cert.substring(0, cert.length() / 2), key),
              List.of(cert, ""),
              List.of(cert, key.substring(0, key.length() / 2)),
              List.of(cert, Files.readString(issue("EC").resolve("key"))),
              List.of(Files.readString(issue("RSA").resolve("cert")), key))) {
        Files.writeString(clientFiles.resolve("cert"), half.getFirst());
        Files.writeString(clientFiles.resolve("key"), half.getLast());
        etcd.close();
        assertEquals(1, etcd.read().revision());
        assertThrows(IOException.class, () -> new EtcdClient(member.url()));
      }
    }
  }

  @Test
  void aUserInTheUrlTakesPrecedenceOverTheCertificate() throws Exception {
    Path files = issue("EC");
    try (EtcdMember member = EtcdMember.start(folder, "https", query(files), options(files))) {
      String tls = "--cacert=F/cert --cert=F/cert --key=F/key".replace("F", files.toString());
      member.ctl("user add guest:pass " + tls);
      member.enableAuthentication(tls);
      Function<String, URI> as =
          user -> URI.create(member.url().toString().replace("https://", "https://" + user + "@"));

      assertTrue(
          assertThrows(EtcdException.class, () -> append(as.apply("guest:pass")))
              .says("permission denied"));
      assertTrue(
          assertThrows(EtcdException.class, () -> append(as.apply("root:wrong")))
              .says("authentication failed"));
      assertThrows(EtcdException.class, () -> append(as.apply("guest")));
      assertTrue(append(as.apply("root:secret")));
      try (EtcdLedger byCertificate = new EtcdLedger(as.apply("root"))) {
        assertEquals(1, byCertificate.newest());
      }
    }
  }

  private static String query(Path files) {
    return "?cacert=F/cert&cert=F/cert&key=F/key".replace("F", files.toString());
  }

  private static List<String> options(Path files) {
    return List.of(
        "--cert-file=" + files.resolve("cert"),
        "--key-file=" + files.resolve("key"),
        "--trusted-ca-file=" + files.resolve("cert"),
        "--client-cert-auth");
  }

  private static boolean append(URI url) throws IOException {
    try (EtcdLedger ledger = new EtcdLedger(url)) {
      return ledger.append(1, new byte[1]);
    }
  }

  /**
   * Creates a folder with a key and a self-signed certificate, which serves as the CA, server and
   * client certificate.
   */
  private Path issue(String algorithm) throws Exception {
    boolean isRsa = algorithm.equals("RSA");
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(isRsa ? 2048 : 256);
    KeyPair pair = generator.generateKeyPair();
    X500Name name = new X500Name("CN=root");
    Instant now = Instant.now();
    Path files = Files.createTempDirectory(folder, algorithm);
    pem(
        files.resolve("key"),
        isRsa ? pair.getPrivate() : new JcaPKCS8Generator(pair.getPrivate(), null));
    pem(
        files.resolve("cert"),
        new JcaX509v3CertificateBuilder(
                name,
                BigInteger.ONE,
                Date.from(now.minusSeconds(60)),
                Date.from(now.plusSeconds(3_600)),
                name,
                pair.getPublic())
            .addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")))
            .build(
                new JcaContentSignerBuilder(isRsa ? "SHA256withRSA" : "SHA256withECDSA")
                    .build(pair.getPrivate())));
    return files;
  }

  private static void pem(Path file, Object content) throws IOException {
    try (JcaPEMWriter out = new JcaPEMWriter(Files.newBufferedWriter(file))) {
      out.writeObject(content);
    }
  }
}
