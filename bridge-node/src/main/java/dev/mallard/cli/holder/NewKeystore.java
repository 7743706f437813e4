package dev.mallard.cli.holder;

import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.Terminal;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.SecretFile;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.StoredKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name a new keystore's file and the source of its password. */
final class NewKeystore {
  @Parameters(
      paramLabel = "FILE",
      converter = Converters.SecretPath.class,
      description = "The keystore to create, as in admin.json. An existing file is never replaced.")
  private Path file = Path.of("");

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "A one-line file with the keystore's password (default: the keystore's name with the"
              + " extension .password; if that does not exist, prompt).")
  private @Nullable Path passwordFile;

  Path file() {
    return file;
  }

  /**
   * Fails if the keystore file already exists, or if its name ends in {@code .password}, so that
   * the default password file would have the same path. Call this before prompting for any secret.
   */
  void requireAvailable() throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException(
          file + " already exists and will not be overwritten: choose another file");
    }
    if (file.equals(TransactionOptions.defaultPasswordFile(file))) {
      throw new IOException(file + " would be its own password file: end its name with .json");
    }
  }

  /**
   * Encrypts a key and writes it to the keystore file.
   *
   * @param work the scrypt cost parameter N
   * @return the password file; empty if the user typed the password
   */
  Optional<Path> write(StoredKey key, Terminal terminal, int work) throws IOException {
    SecureRandom random = new SecureRandom();
    Path source =
        Objects.requireNonNullElse(passwordFile, TransactionOptions.defaultPasswordFile(file));
    boolean isTyped = passwordFile == null && Files.notExists(source);
    String json =
        isTyped
            ? BridgeKeystore.encrypt(key, askPassword(terminal), work, random)
            : BridgeKeystore.encrypt(key, source, work, random);
    Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    SecretFile.write(file, json);
    return isTyped ? Optional.empty() : Optional.of(source);
  }

  private static String askPassword(Terminal terminal) throws IOException {
    Optional<String> typed =
        terminal.askSecret("New password: ").filter(password -> !password.isBlank());
    if (typed.isEmpty()) {
      throw new IOException(
          "the keystore needs a password, and nothing was written: type one in a terminal, or give"
              + " --password-file with a file that you keep apart from the keystore");
    }
    if (!typed.equals(terminal.askSecret("Repeat it: "))) {
      throw new IOException("the two passwords differ, and nothing was written");
    }
    return typed.get();
  }
}
