package dev.mallard.operations.flow.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the transaction records that a release wrote through {@link RecordsSample}. */
final class ReleasedRecordsTest {
  @ParameterizedTest
  @ValueSource(strings = {"f25eae4b4", "5c1ed1e79"})
  void theReleasedRecordsAreReadInFull(String release) throws IOException {
    Path root = Path.of("src/test/fixtures", release, "transactions");
    List<IOException> unreadable = new ArrayList<>();
    try (RecordFolder folder = new RecordFolder(root, InstantSource.system())) {
      assertEquals(List.of(RecordsSample.unfinished()), folder.unfinished(unreadable::add));
      assertEquals(Optional.of(RecordsSample.finished()), folder.find("order-1"));
      assertEquals(List.of("0xaa20", "0xbb20"), folder.versions("0xaa20", unreadable::add));
      assertEquals(Optional.of("order-1"), folder.owner("0xbb20"));
    }
    assertEquals(List.of(), unreadable);
  }
}
