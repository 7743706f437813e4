package dev.mallard.chain.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EtcdStatusTest {
  @ParameterizedTest
  @CsvSource({
    "3.4.23, true",
    "3.4.35, true",
    "3.4.36, false",
    "3.5.0-rc.1, true",
    "3.5.17, true",
    "3.5.18, false",
    "3.6.0, false",
    "'', false"
  })
  void releasesThatCanOmitADeletionHaveAWarning(String version, boolean isAffected) {
    assertEquals(
        isAffected, new EtcdStatus(version, 1, 1, 0, 0, 0, List.of()).versionWarning().isPresent());
  }
}
