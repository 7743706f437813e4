package dev.mallard.picsou.internal.net.discovery;

import dev.mallard.chain.AtomicFile;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.wire.identity.Contact;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;

/**
 * Saves the peers' last known contacts (signed network addresses) for the next start, in a text
 * file with one contact per line. The file is only a cache: missing or malformed contacts are
 * learned again from peers.
 */
public final class ContactFile {
  private static final int FIELDS = 5;

  private final Path file;

  public ContactFile(Path file) {
    this.file = file;
  }

  /**
   * Returns the contacts on all well-formed lines, or none if the file does not exist. Signatures
   * are not verified.
   */
  public List<SignedContact> read() throws IOException {
    try {
      return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
          .flatMap(line -> parse(line).stream())
          .toList();
    } catch (NoSuchFileException absent) {
      return List.of();
    }
  }

  private static Optional<SignedContact> parse(String line) {
    String[] fields = line.split(" ", -1);
    Optional<Endpoint> endpoint =
        fields.length == FIELDS ? Endpoint.parse(fields[2]) : Optional.empty();
    if (endpoint.isEmpty()) {
      return Optional.empty();
    }
    try {
      ReplicaId replica = new ReplicaId(RsmId.parse(fields[0]), BridgeAddress.fromHex(fields[1]));
      return Optional.of(
          new SignedContact(
              new Contact(replica, endpoint.get(), Long.parseLong(fields[3])),
              new Signature(Bytes.fromHexString(fields[4]))));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  public void write(List<SignedContact> contacts) throws IOException {
    AtomicFile.write(
        file, contacts.stream().map(ContactFile::format).collect(Collectors.joining()));
  }

  private static String format(SignedContact signed) {
    Contact contact = signed.contact();
    String replica = contact.replica().rsm() + " " + contact.replica().key();
    String signature = signed.signature().compact().toHexString();
    return replica
        + " "
        + contact.endpoint()
        + " "
        + contact.writtenMillis()
        + " "
        + signature
        + "\n";
  }
}
