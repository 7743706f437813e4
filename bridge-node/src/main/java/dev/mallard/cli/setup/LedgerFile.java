package dev.mallard.cli.setup;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.TextFile;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.config.ChainFileVersion;
import dev.mallard.config.TomlFields;
import dev.mallard.config.TomlText;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * The public description of a chain without contracts, which its operator gives to the operators of
 * the chains that connect to it. It holds no secrets. Unlike a {@code ChainFile}, its contents
 * cannot be verified and must come from a trusted source, because no outside party can query that
 * chain.
 *
 * @param contacts the endpoints of the chain's bridge nodes
 */
public record LedgerFile(NamedTable validators, List<Endpoint> contacts) {
  private static final String REMEDY = "have `mallard ledger describe` write the file again";

  /** Returns the description of a ledger's current state. */
  public static LedgerFile of(LedgerDesk client) throws IOException {
    return new LedgerFile(
        client.table(),
        client.validators().read().entries().stream()
            .flatMap(entry -> entry.address().stream())
            .toList());
  }

  /** Returns the chain's id. */
  public RsmId id() {
    return validators.table().rsm();
  }

  /**
   * Reads a ledger file, or returns empty if the file is absent, is not valid TOML, or has no
   * {@code validators} key.
   *
   * @throws IOException if the file is an invalid ledger file; the message lists all errors
   */
  public static Optional<LedgerFile> read(Path file) throws IOException {
    List<Mistake> errors = new ArrayList<>();
    String text = Files.exists(file) ? TextFile.read(file) : "";
    Optional<TomlFields> found =
        TomlText.parse(text, errors)
            .map(toml -> new TomlFields(toml, "", errors))
            .filter(fields -> fields.has("validators"));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    TomlFields fields = found.get();
    if (!ChainFileVersion.isReadable(fields)) {
      throw invalid(file, errors);
    }
    Optional<NamedTable> validators =
        fields
            .positive("id", REMEDY)
            .flatMap(id ->
                fields.text(
                    "validators",
                    REMEDY,
                    hex -> NamedTable.read(new RsmId(id), Bytes.fromHexString(hex))));
    Optional<List<Endpoint>> contacts = fields.text("contacts", REMEDY, LedgerFile::endpoints);
    fields.noteUnknownKeys(Set.of(ChainFileVersion.KEY, "id", "validators", "contacts"));
    if (!errors.isEmpty()) {
      throw invalid(file, errors);
    }
    return Optional.of(new LedgerFile(validators.orElseThrow(), contacts.orElseThrow()));
  }

  private static IOException invalid(Path file, List<Mistake> errors) {
    return new IOException(
        file + ": " + errors.stream().map(Mistake::toString).collect(Collectors.joining("; ")));
  }

  /** Parses {@code host:port,host:port}, and returns empty if any endpoint is invalid. */
  public static Optional<List<Endpoint>> endpoints(String text) {
    List<Optional<Endpoint>> read = Stream.of(text.split(",", -1)).map(Endpoint::parse).toList();
    return read.contains(Optional.<Endpoint>empty())
        ? Optional.empty()
        : Optional.of(read.stream().flatMap(Optional::stream).toList());
  }

  /** Returns the TOML text that {@link #read} parses. */
  public String toToml() {
    return String.format(
        Locale.ROOT,
        """
        # Chain %1$d in epoch %2$s, written by `mallard ledger describe`. Nothing here is secret. A chain that connects
        # trusts these validators, so transfer it over an authenticated channel.
        id = %1$d
        validators = "%3$s"
        contacts = "%4$s"
        """,
        id().value(),
        validators.table().epoch(),
        validators.toUpdate().toHexString(),
        contacts.stream().map(Endpoint::toString).collect(Collectors.joining(",")));
  }
}
