package dev.mallard.config;

import static dev.mallard.config.ConfigFolder.errors;
import static dev.mallard.config.ConfigFolder.validConfig;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.JavaStores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the files named by {@code chain.rpc-ca-file} and {@code identity.signer-ca-file} are
 * loaded.
 */
final class CaSettingsTest {
  private static final String RPC = "chain.rpc-ca-file";
  private static final String SIGNER = "identity.signer-ca-file";
  private static final String KEY =
      "-----BEGIN PRIVATE KEY-----\nsecret\n-----END PRIVATE KEY-----\n";

  @TempDir private Path folder = Path.of("");

  private static String pem(X509Certificate certificate) throws CertificateException {
    return "-----BEGIN CERTIFICATE-----\r\n"
        + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
        + "\r\n-----END CERTIFICATE-----\r\n";
  }

  private ConfigResult read(String key, String signer) throws IOException {
    return new ConfigFolder(folder)
        .with("keystore", "signer = \"" + signer + '"')
        .with("password-file", "signer-key = \"0x" + "1".repeat(128) + '"')
        .read(Map.of(), Map.of(key, "ca.pem"));
  }

  private void assertRefused(String reason) throws IOException {
    for (String key : List.of(RPC, SIGNER)) {
      List<String> errors = errors(read(key, "https://127.0.0.1:9000"));
      assertEquals(1, errors.size(), errors::toString);
      String error = errors.getFirst();
      assertTrue(error.contains(key) && error.contains(reason), error);
      assertFalse(error.contains("secret"), error);
    }
  }

  @Test
  void everyCertificateIsReadAndOtherContentIsIgnored() throws Exception {
    List<X509Certificate> two = JavaStores.trusted().subList(0, 2);
    Files.writeString(
        folder.resolve("ca.pem"), "# first\n" + pem(two.get(0)) + KEY + pem(two.get(1)));
    NodeConfig config = validConfig(read(RPC, "https://127.0.0.1:9000"));
    assertEquals(two, config.chain().rpcCa().orElseThrow().certificates());
  }

  @Test
  void anUnusableFileIsAConfigurationError() throws Exception {
    Path file = folder.resolve("ca.pem");
    X509Certificate certificate = JavaStores.trusted().getFirst();
    String pem = pem(certificate);
    assertRefused("a file that this user may read");
    Files.writeString(file, "");
    assertRefused("is empty");
    Files.writeString(file, KEY);
    assertRefused("holds no PEM certificate");
    Files.write(file, certificate.getEncoded());
    assertRefused("is not in PEM format");
    Files.writeString(file, pem + pem.substring(0, 200), StandardCharsets.UTF_8);
    assertRefused("certificate 2 in " + file + " is malformed");
    Files.writeString(file, pem.replaceFirst("MII", "AAA"));
    assertRefused("certificate 1 in " + file + " is malformed");
  }

  @Test
  void aSignersCaNeedsAnHttpsSigner() throws Exception {
    Files.writeString(folder.resolve("ca.pem"), pem(JavaStores.trusted().getFirst()));
    String plain = errors(read(SIGNER, "http://127.0.0.1:9000")).toString();
    assertTrue(plain.contains("make identity.signer an https URL"), plain);
    String none =
        errors(new ConfigFolder(folder).read(Map.of(), Map.of(SIGNER, "ca.pem"))).toString();
    assertTrue(none.contains("remove it, or set identity.signer"), none);
  }
}
