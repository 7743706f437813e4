package dev.mallard.app.cli.validator;

import dev.mallard.app.cli.CommandSupport;
import dev.mallard.family.validator.AuthorizationFile;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give a command a chain validator's authorization. */
final class AuthorizationOptions extends CommandSupport {
  @Option(
      names = "--authorization",
      paramLabel = "FILE",
      description =
          "On Sonic and QBFT chains: the file from `mallard validator authorize` that names --key"
              + " as the validator's owner.")
  private @Nullable Path file;

  @Option(
      names = "--signature",
      paramLabel = "HEX",
      description = "The validator's signature of an authorization that another tool has signed.")
  private @Nullable String signature;

  /** Returns the authorization, if one is given. */
  Optional<AuthorizationFile> file() {
    require(signature == null || file != null, "--signature requires --authorization");
    return Optional.ofNullable(file)
        .map(path -> new AuthorizationFile(path, Optional.ofNullable(signature)));
  }
}
