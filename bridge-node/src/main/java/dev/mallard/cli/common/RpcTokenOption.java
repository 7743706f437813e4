package dev.mallard.cli.common;

import dev.mallard.chain.TextFile;
import dev.mallard.chain.http.TokenUrl;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that keeps a chain node's API token off the command line. */
public final class RpcTokenOption {
  @Option(
      names = "--rpc-token-file",
      paramLabel = "FILE",
      converter = Converters.SecretPath.class,
      description =
          "A file with the API token for --rpc, such as algod.token in algod's data folder.")
  private @Nullable Path file;

  public boolean isGiven() {
    return file != null;
  }

  /** Returns the URL with the file's token, or unchanged if the option was not given. */
  public URI applyTo(URI rpc) throws IOException {
    if (file == null) {
      return rpc;
    }
    if (rpc.getRawUserInfo() != null) {
      throw new IOException("give credentials in --rpc or in --rpc-token-file, not in both");
    }
    if (Files.notExists(file)) {
      // The name is not shown, because it may be the token itself.
      throw new IOException("--rpc-token-file names no file: give the path of the token's file");
    }
    String token = TextFile.read(file).strip();
    if (!TokenUrl.isValid(token)) {
      throw new IOException(file + " must hold only the API token");
    }
    return TokenUrl.with(rpc, token);
  }
}
