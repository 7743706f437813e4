package dev.mallard.operations.family.chain;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.TextFile;
import dev.mallard.config.ChainFileVersion;
import dev.mallard.config.TomlFields;
import dev.mallard.config.TomlText;
import dev.mallard.config.input.Urls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Reads the parts of a chain file that are the same for all families. */
public final class ChainFileReader {
  private ChainFileReader() {}

  /** Parses the keys of a chain file. */
  @FunctionalInterface
  public interface Parser<T> {
    /**
     * Returns the file's content. May return empty only after it has recorded an error in {@code
     * fields}.
     */
    Optional<? extends T> parse(String family, TomlFields fields) throws IOException;
  }

  /**
   * Reads a chain file, and the {@link PrivateRpcFile} beside it if there is one.
   *
   * @throws IOException if the file is unreadable or invalid; the message lists all errors
   */
  public static <T extends ChainDescriptor> T read(
      Path file, Parser<T> parser, BiFunction<T, URI, T> withPrivateRpc) throws IOException {
    String text;
    try {
      text = TextFile.read(file);
    } catch (NoSuchFileException absent) {
      throw new IOException(
          file + " does not exist; the chain's administrator creates it with `mallard deploy`",
          absent);
    }
    List<Mistake> errors = new ArrayList<>();
    Optional<TomlFields> fields =
        TomlText.parse(text, errors)
            .map(toml -> new TomlFields(toml, "", errors))
            .filter(ChainFileVersion::isReadable);
    Optional<? extends T> read = Optional.empty();
    if (fields.isPresent()) {
      if (fields.get().raw("identity").isPresent() && fields.get().raw("id").isEmpty()) {
        throw new IOException(
            file + " is a node's configuration, not a chain file: its api.chain-files names those");
      }
      Object family =
          fields.get().raw(ChainDescriptor.FAMILY_KEY).orElse(ChainDescriptor.DEFAULT_FAMILY);
      read = parser.parse(family.toString(), fields.get());
    }
    if (read.isEmpty() || !errors.isEmpty()) {
      throw new IOException(
          file + ": " + errors.stream().map(Mistake::toString).collect(Collectors.joining("; ")));
    }
    T chain = read.get();
    ChainNames.learn(chain.id(), chain.listing());
    return PrivateRpcFile.beside(file)
        .read()
        .map(rpc -> withPrivateRpc.apply(chain, rpc))
        .orElse(chain);
  }

  /**
   * Returns whether the file's own {@code rpc} has a password, path or query, and is not declared
   * as its {@code public-rpc}. Release 0.1.0 wrote such files. If the path is not a regular file,
   * such as a pipe, it is not read and the result is false.
   */
  public static boolean mayHoldSecret(Path file) throws IOException {
    List<Mistake> ignored = new ArrayList<>();
    return Files.isRegularFile(file)
        && TomlText.parse(TextFile.read(file), ignored)
            .map(toml -> new TomlFields(toml, "", ignored))
            .filter(fields -> !rpc(fields).equals(ChainListing.read(fields).publicRpc()))
            .flatMap(ChainFileReader::rpc)
            .filter(url -> !url.equals(Urls.withoutSecrets(url)))
            .isPresent();
  }

  /** Reads the required key {@code rpc}. */
  public static Optional<URI> rpc(TomlFields fields) {
    return fields.parsed(
        "rpc", "write an address like http://host:port", text -> Urls.parse(text, Urls.HTTP));
  }
}
