package dev.mallard.cli.validator;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.operations.family.model.validator.Authorization;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that supply an authorization: a consensus validator's signed statement that names the
 * account which manages its bridge membership.
 */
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

  /** Fails if the options contradict each other. */
  void validate() {
    require(signature == null || file != null, "--signature requires --authorization");
  }

  /** Reads the authorization, if one is given. */
  Optional<Authorization> read() throws IOException {
    if (file == null) {
      return Optional.empty();
    }
    Authorization read = Authorization.read(file);
    return Optional.of(signature == null ? read : read.withSignature(signature));
  }
}
