package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Inbox;
import dev.mallard.testnet.localnet.ReleasedContracts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the bytecode in the fixtures is what each release's own build produces. */
@Tag("system")
@Tag("daily")
@Tag("old-release")
final class ContractFixturesTest {
  static List<Arguments> releases() {
    return List.of(
        arguments(ReleasedProgram.V0_1_0, ContractsVersion.UNVERSIONED),
        arguments(ReleasedProgram.V0_2_0, ReleasedContracts.VERSION_2_0),
        arguments(ReleasedProgram.V0_3_0, ReleasedContracts.VERSION_2_1));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void eachFileEqualsTheReleases(ReleasedProgram release, ContractsVersion version)
      throws Exception {
    Path jar = release.ensureBuilt().resolve("contracts-abi-" + release.version() + ".jar");
    try (ZipFile fixture = new ZipFile(ReleasedContracts.fixture(version).toFile());
        ReleaseLoader built = new ReleaseLoader(jar)) {
      assertTrue(fixture.size() > 0);
      for (ZipEntry file : Collections.list(fixture.entries())) {
        assertEquals(
            built.read(file.getName()), text(fixture.getInputStream(file)), file.getName());
      }
    }
  }

  private static String text(InputStream file) throws IOException {
    try (file) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Takes Mallard's classes and resources from a release's jar alone. */
  private static final class ReleaseLoader extends URLClassLoader {
    ReleaseLoader(Path jar) throws IOException {
      super(new URL[] {jar.toUri().toURL()}, Inbox.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      return name.startsWith("dev.mallard.") ? findClass(name) : super.loadClass(name, resolve);
    }

    /** The Prague build is part of the wrapper classes, and the other files are resources. */
    String read(String name) throws IOException, ReflectiveOperationException {
      if (!name.startsWith("prague/")) {
        return text(findResource("dev/mallard/contracts/" + name).openStream());
      }
      String wrapper = name.substring("prague/".length(), name.length() - ".bin".length());
      return (String) loadClass("dev.mallard.contracts." + wrapper).getField("BINARY").get(null);
    }
  }
}
