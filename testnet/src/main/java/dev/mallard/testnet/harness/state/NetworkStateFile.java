package dev.mallard.testnet.harness.state;

import dev.mallard.chain.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes {@code network.json}. Writes are atomic. */
public final class NetworkStateFile {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

  private NetworkStateFile() {}

  public static void write(NetworkFolder folder, NetworkState state) throws IOException {
    AtomicFile.write(folder.stateFile(), JSON.writeValueAsString(state));
  }

  /**
   * Returns the state of the network in a folder, or empty if the folder has no state file.
   *
   * @throws IOException if the file is damaged or has another format version
   */
  public static Optional<NetworkState> read(NetworkFolder folder) throws IOException {
    if (!Files.exists(folder.stateFile())) {
      return Optional.empty();
    }
    String text = Files.readString(folder.stateFile(), StandardCharsets.UTF_8);
    try {
      NetworkState state = JSON.readValue(text, NetworkState.class);
      if (state.format() != NetworkState.FORMAT) {
        throw new IOException(
            folder.stateFile()
                + " has format "
                + state.format()
                + ", this program reads "
                + NetworkState.FORMAT
                + "; stop the network with the program that started it");
      }
      return Optional.of(state);
    } catch (JacksonException | NullPointerException | IllegalArgumentException damaged) {
      throw new IOException(
          folder.stateFile() + " is damaged: " + damaged.getMessage() + "; remove it", damaged);
    }
  }
}
