package dev.mallard.testnet.mirror;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues certificates for 127.0.0.1 as kubeadm writes them: PEM files with RSA keys in PKCS#1. */
public final class CertificateAuthority {
  private final Path folder;
  private final X500Name name;
  private final KeyPair keys = newKeys();
  private final X509Certificate root;
  private final Path rootFile;
  private long serial;

  /** A certificate and its private key, with the files that hold them. */
  public record Identity(
      X509Certificate certificate, PrivateKey key, Path certificateFile, Path keyFile) {}

  /**
   * Creates an authority that keeps its files in the given folder and takes the folder's name as
   * its common name.
   */
  public CertificateAuthority(Path folder) throws IOException, GeneralSecurityException {
    this.folder = Files.createDirectories(folder);
    this.name = new X500Name("CN=" + folder.getFileName());
    this.root = sign(name, keys);
    this.rootFile = write("ca.crt", root);
  }

  /** Returns the file of the authority's root certificate. */
  public Path file() {
    return rootFile;
  }

  /**
   * Issues a certificate for server and client use, valid for 127.0.0.1 and the given host names.
   */
  public Identity issue(String fileName, String subject, String... hosts)
      throws IOException, GeneralSecurityException {
    KeyPair pair = newKeys();
    X509Certificate certificate = sign(new X500Name(subject), pair, hosts);
    return new Identity(
        certificate,
        pair.getPrivate(),
        write(fileName + ".crt", certificate),
        write(fileName + ".key", pair.getPrivate()));
  }

  /**
   * Returns a TLS context for a client that presents the given identity and trusts only this
   * authority.
   */
  public SSLContext context(Identity client) throws IOException, GeneralSecurityException {
    char[] password = "unused".toCharArray();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("ca", root);
    store.setKeyEntry("client", client.key(), password, new Certificate[] {client.certificate()});
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("SunX509");
    keyManagers.init(store, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keyManagers.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private X509Certificate sign(X500Name subject, KeyPair pair, String... hosts)
      throws IOException, GeneralSecurityException {
    Instant now = Instant.now();
    GeneralName[] names =
        Stream.concat(
                Stream.of(new GeneralName(GeneralName.iPAddress, "127.0.0.1")),
                Stream.of(hosts).map(host -> new GeneralName(GeneralName.dNSName, host)))
            .toArray(GeneralName[]::new);
    try {
      return new JcaX509CertificateConverter()
          .getCertificate(
              new JcaX509v3CertificateBuilder(
                      name,
                      BigInteger.valueOf(++serial),
                      Date.from(now.minus(Duration.ofHours(1))),
                      Date.from(now.plus(Duration.ofDays(1))),
                      subject,
                      pair.getPublic())
                  .addExtension(
                      Extension.basicConstraints, true, new BasicConstraints(subject.equals(name)))
                  .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                  .build(new JcaContentSignerBuilder("SHA256withRSA").build(keys.getPrivate())));
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e);
    }
  }

  private static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2_048);
    return generator.generateKeyPair();
  }

  private Path write(String fileName, Object content) throws IOException {
    Path file = folder.resolve(fileName);
    try (JcaPEMWriter out = new JcaPEMWriter(Files.newBufferedWriter(file))) {
      out.writeObject(content);
    }
    return file;
  }
}
