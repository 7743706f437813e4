package dev.mallard.chain.etcd;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that wants certificates, as those of Kubernetes do. */
@Tag("system")
final class EtcdAccessTest {
  @TempDir private Path folder;

  @Test
  void bothEndsShowTheirCertificates() throws Exception {
    KeyPair pair = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    X500Name name = new X500Name("CN=root");
    Instant now = Instant.now();
    Path key = pem("key", pair.getPrivate());
    Path cert =
        pem(
            "cert",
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
                .build(new JcaContentSignerBuilder("SHA256withRSA").build(pair.getPrivate())));
    String own = "cert=" + cert + "&key=" + key;
    try (EtcdMember member =
        EtcdMember.start(
            folder,
            "https",
            "?cacert=" + cert + "&" + own,
            List.of(
                "--cert-file=" + cert,
                "--key-file=" + key,
                "--trusted-ca-file=" + cert,
                "--client-cert-auth"))) {
      assertTrue(append(member.url()));
      assertThrows(IOException.class, () -> append(member.url().resolve("?cacert=" + cert)));
      assertThrows(IOException.class, () -> append(member.url().resolve("?" + own)));
    }
  }

  private static boolean append(URI url) throws IOException {
    try (EtcdLedger ledger = new EtcdLedger(url)) {
      return ledger.append(1, new byte[1]);
    }
  }

  private Path pem(String name, Object content) throws IOException {
    Path file = folder.resolve(name + ".pem");
    try (JcaPEMWriter out = new JcaPEMWriter(Files.newBufferedWriter(file))) {
      out.writeObject(content);
    }
    return file;
  }
}
