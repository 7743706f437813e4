package dev.mallard.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests downloading a chain file again into a folder in which an earlier release has stored it, by
 * running {@link DownloadSample}.
 */
final class ReleasedDownloadTest {
  @ParameterizedTest
  @ValueSource(strings = "5c1ed1e79")
  void theRecordedOriginTellsAnAddedListingFromAWithdrawnOne(String release, @TempDir Path folder)
      throws IOException {
    for (String name : List.of("chain-7.toml", ".chain-7.toml.origin")) {
      Files.copy(Path.of("src/test/fixtures", release, "downloads", name), folder.resolve(name));
    }
    Path file = folder.resolve("chain-7.toml");
    byte[] download = Files.readAllBytes(file);
    ListingFile listing = new ListingFile(file);
    byte[] withdrawn = listing.otherText().getBytes(StandardCharsets.UTF_8);
    listing.write(ChainFile.read(file).applications().withRoute(new RsmId(9).asAddress()));

    ChainFileStore store = new ChainFileStore(folder);
    assertEquals(file, store.add(download, "the same download"));
    assertThrows(IOException.class, () -> store.add(withdrawn, "a download without listings"));
  }
}
