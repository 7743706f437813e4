package dev.mallard.chain.http;

import dev.mallard.chain.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/** The trusted certificates in a PEM file: private CAs, or self-signed server certificates. */
public record CaFile(Path path, List<X509Certificate> certificates) {
  private static final String BEGIN = "-----BEGIN CERTIFICATE-----";
  private static final String END = "-----END CERTIFICATE-----";

  public CaFile {
    certificates = List.copyOf(certificates);
  }

  /**
   * Reads all certificates in the file, and ignores other content such as comments and keys.
   *
   * @throws IOException if the file holds no certificate or a malformed one; the message never
   *     quotes the file's content
   */
  public static CaFile read(Path path) throws IOException {
    String text = text(path);
    List<X509Certificate> certificates = new ArrayList<>();
    for (int at = text.indexOf(BEGIN); at >= 0; at = text.indexOf(BEGIN, at + 1)) {
      try {
        certificates.add(parse(text, at));
      } catch (CertificateException damaged) {
        throw new IOException(
            "certificate " + (certificates.size() + 1) + " in " + path + " is malformed", damaged);
      }
    }
    if (certificates.isEmpty()) {
      throw new IOException(path + " holds no PEM certificate: missing the line " + BEGIN);
    }
    return new CaFile(path, certificates);
  }

  private static String text(Path path) throws IOException {
    byte[] bytes;
    try {
      bytes = TextFile.bytes(path, TextFile.BYTES_MAX);
    } catch (NoSuchFileException absent) {
      throw new IOException(path + " does not exist", absent);
    } catch (AccessDeniedException denied) {
      throw new IOException(path + " is not readable for this user", denied);
    }
    if (bytes.length == 0) {
      throw new IOException(path + " is empty");
    }
    return TextFile.decode(bytes)
        .orElseThrow(() ->
            new IOException(
                path + " is not in PEM format; `openssl x509 -inform der` converts a DER file"));
  }

  private static X509Certificate parse(String text, int begin) throws CertificateException {
    int end = text.indexOf("-----", begin + BEGIN.length());
    if (!text.startsWith(END, end)) {
      throw new CertificateException("the END line is missing");
    }
    String body = text.substring(begin + BEGIN.length(), end).replaceAll("\\s", "");
    byte[] pem = String.join("\n", BEGIN, body, END).getBytes(StandardCharsets.UTF_8);
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
