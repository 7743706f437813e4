package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the archives of the bytecode that each release's build produced stay unchanged. */
final class ContractFixturesTest {
  @ParameterizedTest
  @CsvSource({
    "0.1.0, 658338473e1a100c02aac8762b995c5c632cdbb2d2e76a63191bfafa902457a6",
    "0.2.0, 0a12d3c02762a085090255890f230437bad9584562b24f42deaa287a878f6ccd",
    "0.3.0, 9730fd187da15e999ac64558e34f36a4330f852a308bae0cb9d1a6b56401c68a"
  })
  void anArchiveKeepsItsHash(String release, String sha256) throws Exception {
    byte[] archive = Files.readAllBytes(Path.of("src/test/fixtures/contracts-" + release + ".zip"));
    assertEquals(
        sha256, HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(archive)));
  }
}
