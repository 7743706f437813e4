package dev.mallard.testnet.rules;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the listed files, which repeat the project version, agree with {@code pom.xml}. */
final class VersionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CHANGELOG.md                                  | ## VERSION
          bridge-node/src/main/package/Dockerfile       | =VERSION
          bridge-node/clients/typescript/package.json   | "version": "VERSION"
          bridge-node/src/main/package/helm/mallard/Chart.yaml | version: VERSION
          bridge-node/src/main/package/helm/mallard/Chart.yaml | appVersion: VERSION
          contracts-abi/src/main/npm/package.json       | "version": "VERSION"
          bridge-node/picsou/examples/ratis-kv/pom.xml  | <mallard.version>VERSION
          chain-connectors/examples/jdbc-ledger/pom.xml | <mallard.version>VERSION
          docs/integrate/CONNECTORS.md                  | chain-connectors:VERSION
          docs/integrate/LIBRARIES.md                   | dev.mallard:picsou:VERSION
          docs/integrate/DAPPS.md                       | mallard-contracts-VERSION.tgz
          """)
  void theVersionMatchesThePom(String file, String text) throws IOException {
    Matcher version = Pattern.compile("<version>(.*)</version>").matcher(read("pom.xml"));
    assertTrue(version.find());
    String expected = text.replace("VERSION", version.group(1));
    assertTrue(read(file).contains(expected), file + " lacks " + expected);
    assertFalse(read(file).contains(version.group(1) + "-SNAPSHOT"), file + " names a snapshot");
  }

  private static String read(String file) throws IOException {
    return Files.readString(SpecMapTest.ROOT.resolve(file));
  }
}
