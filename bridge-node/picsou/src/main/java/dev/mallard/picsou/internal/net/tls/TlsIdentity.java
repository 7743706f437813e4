package dev.mallard.picsou.internal.net.tls;

import dev.mallard.chain.Sha256;
import dev.mallard.stake.Hash32;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcECContentSignerBuilder;

/**
 * A node's TLS key and its self-signed certificate. A node generates a new identity at each start.
 * Peers use only the public key, which the node signs with its bridge key in its Hello.
 */
public final class TlsIdentity {
  /** The certificate's validity period. X.509 requires one, but peers do not check it. */
  private static final Duration VALIDITY = Duration.ofDays(100 * 365L);

  private static final ASN1ObjectIdentifier CURVE = SECObjectIdentifiers.secp256r1;
  private static final int SERIAL_BITS = 127;
  private static final Duration CLOCK_SKEW = Duration.ofDays(1);

  /** A placeholder password, which Java requires even for a key store that is never written. */
  private static final char[] KEY_STORE_PASSWORD = {'-'};

  private final X509Certificate certificate;
  private final PrivateKey privateKey;

  TlsIdentity(X509Certificate certificate, PrivateKey privateKey) {
    this.certificate = certificate;
    this.privateKey = privateKey;
  }

  /** Generates an identity with a new P-256 key. */
  public static TlsIdentity generate(SecureRandom random) {
    Instant from = Instant.now().minus(CLOCK_SKEW);
    Instant until = from.plus(VALIDITY);
    try {
      // The JDK's provider would first build a large table of curve points, which one key and one
      // signature do not repay.
      ECKeyPairGenerator generator = new ECKeyPairGenerator();
      generator.init(
          new ECKeyGenerationParameters(
              new ECNamedDomainParameters(CURVE, CustomNamedCurves.getByOID(CURVE)), random));
      AsymmetricCipherKeyPair keys = generator.generateKeyPair();
      byte[] pkcs8 = PrivateKeyInfoFactory.createPrivateKeyInfo(keys.getPrivate()).getEncoded();
      return new TlsIdentity(
          selfSign(keys, random, from, until),
          KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
    } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
      throw new IllegalStateException("this Java runtime cannot generate P-256 keys", e);
    }
  }

  private static X509Certificate selfSign(
      AsymmetricCipherKeyPair keys, SecureRandom random, Instant from, Instant until)
      throws GeneralSecurityException, OperatorCreationException, IOException {
    X500Name name = new X500Name("CN=mallard");
    X509v3CertificateBuilder builder =
        new BcX509v3CertificateBuilder(
            name,
            new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS),
            Date.from(from),
            Date.from(until),
            name,
            keys.getPublic());
    ContentSigner signer =
        new BcECContentSignerBuilder(
                new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256),
                new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256))
            .setSecureRandom(random)
            .build(keys.getPrivate());
    return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
  }

  /**
   * Returns the SHA-256 hash of a certificate's SubjectPublicKeyInfo. The signature of the owner's
   * Hello covers this hash.
   */
  public static Hash32 publicKeyHash(X509Certificate certificate) {
    MessageDigest digest = Sha256.newDigest();
    return Hash32.of(digest.digest(certificate.getPublicKey().getEncoded()));
  }

  /** Returns the SHA-256 hash of this identity's SubjectPublicKeyInfo. */
  public Hash32 publicKeyHash() {
    return publicKeyHash(certificate);
  }

  /**
   * Returns a context for JDK sockets that presents this key and trusts every certificate. The
   * caller must authenticate the other side itself.
   */
  public SSLContext context() {
    try {
      // The store stays in memory, so PKCS12's slow key derivation would protect nothing.
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      Certificate[] chain = {certificate};
      store.setKeyEntry("key", privateKey, KEY_STORE_PASSWORD, chain);
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, KEY_STORE_PASSWORD);
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(
          keys.getKeyManagers(), InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("this Java runtime does not support TLS 1.3", e);
    }
  }

  X509Certificate certificate() {
    return certificate;
  }

  PrivateKey privateKey() {
    return privateKey;
  }

  /**
   * Returns a description with the public key's hash only, so that the private key stays out of
   * logs.
   */
  @Override
  public String toString() {
    return "TLS key " + publicKeyHash();
  }
}
