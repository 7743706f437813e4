package dev.mallard.chain.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.PayloadHash;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which payload is deleted when one entry index has too many. */
@Tag("OUT-4")
final class PayloadFolderTest {
  private static final int KEPT = 8;

  @TempDir Path folder;

  /** Stores the maximum number of payloads for one index, with ascending modification times. */
  @BeforeEach
  void fill() throws IOException {
    PayloadFolder payloads = new PayloadFolder(folder);
    for (int attempt = 0; attempt < KEPT; attempt++) {
      write(payloads, attempt);
      Files.setLastModifiedTime(file(attempt), FileTime.fromMillis(10_000L * (attempt + 1)));
    }
  }

  @Test
  void theOldestPayloadIsDeletedFirstAfterARestart() throws IOException {
    PayloadFolder restarted = new PayloadFolder(folder);
    for (int oldest = 0; oldest < KEPT; oldest++) {
      write(restarted, oldest + KEPT);
      assertEquals(IntStream.rangeClosed(oldest + 1, oldest + KEPT).boxed().toList(), stored());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPayloadThatIsWrittenAgainCountsAsTheNewest(boolean isRestarted) throws IOException {
    PayloadFolder before = new PayloadFolder(folder);
    write(before, 0);
    PayloadFolder after = isRestarted ? new PayloadFolder(folder) : before;
    for (int attempt = KEPT; attempt < 2 * KEPT - 1; attempt++) {
      write(after, attempt);
    }
    assertEquals(List.of(0, 8, 9, 10, 11, 12, 13, 14), stored());
  }

  private List<Integer> stored() {
    return IntStream.range(0, 2 * KEPT).filter(each -> Files.exists(file(each))).boxed().toList();
  }

  private Path file(int attempt) {
    return folder.resolve(id(attempt).name());
  }

  private static void write(PayloadFolder payloads, int attempt) throws IOException {
    payloads.write(id(attempt), Bytes.of(attempt));
  }

  private static PayloadId id(int attempt) {
    return new PayloadId(
        new RsmId(2), 1, PayloadHash.SHA_256, PayloadHash.SHA_256.digest(Bytes.of(attempt)));
  }
}
