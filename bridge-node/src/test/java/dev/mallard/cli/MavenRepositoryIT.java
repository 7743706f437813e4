package dev.mallard.cli;

import static dev.mallard.cli.ExternalBuild.ROOT;
import static dev.mallard.cli.ExternalBuild.VERSION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Builds the Maven repository of a release, and uses its libraries from outside the checkout.
 * {@link PicsouLibraryIT} runs {@code picsou}, and {@link PluginIT} runs the connector kit.
 */
@Tag("system")
@Tag("daily")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MavenRepositoryIT {
  private static final List<String> LIBRARIES =
      List.of("chain-connectors", "contracts-abi", "mallard-client", "picsou", "stake-registry");

  /** Builds in a copy of the checkout, because other tests are using the checkout's classes. */
  private static final String BUILD_IN_A_COPY =
      """
      set -euo pipefail
      mkdir checkout
      git -C "$1" ls-files -z --cached --others --exclude-standard |
        tar -cC "$1" --null --ignore-failed-read -T - | tar -xC checkout
      ln -s "$1/contracts-abi/node_modules" checkout/contracts-abi
      env -u MAVEN_BASEDIR -u MAVEN_ARGS checkout/.ci/maven-repository "$2" -- "-Dmaven.repo.local=$3" -Dnpm.isDone=true
      rm -rf checkout
      """;

  private Path folder = Path.of("");
  private ExternalBuild build;

  @BeforeAll
  void buildTheRepository(@TempDir Path temporary) throws Exception {
    folder = temporary;
    build = new ExternalBuild("libraries", folder);
    String local = System.getProperty("mallard.localRepository");
    build.run("bash", "-c", BUILD_IN_A_COPY, "build", ROOT + "", build.repository() + "", local);
  }

  @Test
  void holdsTheLibrariesAndTheirParentWithMetadata() throws IOException {
    Path group = build.repository().resolve("dev/mallard");
    List<String> expected =
        Stream.concat(LIBRARIES.stream(), Stream.of("mallard-parent")).sorted().toList();
    try (Stream<Path> found = Files.list(group)) {
      assertEquals(expected, found.map(one -> one.getFileName().toString()).sorted().toList());
    }
    for (String artifact : expected) {
      String metadata = Files.readString(group.resolve(artifact, "maven-metadata.xml"));
      assertTrue(metadata.contains("<version>" + VERSION + "</version>"), metadata);
      String pom = Files.readString(file(artifact, ".pom"));
      assertTrue(pom.contains("\n  <name>") && pom.contains("\n  <description>"), artifact);
    }
    assertTrue(Files.readString(file("mallard-parent", ".pom")).contains("<name>Apache-2.0<"));
  }

  @ParameterizedTest
  @CsvSource({
    "contracts-abi, .jar, -, dev/mallard/contracts/Outbox",
    "stake-registry, .jar, -, dev/mallard/stake/StakeTable",
    "chain-connectors, .jar, -, dev/mallard/chain/ChainConnector",
    "chain-connectors, -tests.jar, -test-, dev/mallard/chain/kit/ConnectorKit",
    "picsou, .jar, -, dev/mallard/picsou/Picsou",
    "mallard-client, .jar, -, dev/mallard/rest/model/Message"
  })
  void eachJarHasItsSourcesAndJavadoc(String artifact, String suffix, String prefix, String type)
      throws IOException {
    try (ZipFile classes = new ZipFile(file(artifact, suffix).toFile());
        ZipFile sources = new ZipFile(file(artifact, prefix + "sources.jar").toFile());
        ZipFile javadoc = new ZipFile(file(artifact, prefix + "javadoc.jar").toFile())) {
      assertNotNull(classes.getEntry(type + ".class"));
      assertNotNull(javadoc.getEntry(type + ".html"));
      assertEquals(typesIn(classes, ".class"), typesIn(sources, ".java"));
    }
  }

  @Test
  void stakeRegistryDerivesAFaultModel() throws Exception {
    String program =
        """
        import dev.mallard.stake.*;

        void main() {
          IO.println("tolerates " + FaultModel.bft(Stake.of(100)).u().units());
          IO.println(BridgeAddress.fromHex("0x" + "11".repeat(20)));
        }
        """;
    assertEquals("tolerates 33\n0x" + "11".repeat(20) + "\n", run("stake-registry", program));
  }

  @Test
  void contractsAbiEncodesACall() throws Exception {
    String program =
        """
        import dev.mallard.contracts.Outbox;
        import org.web3j.protocol.Web3j;
        import org.web3j.protocol.http.HttpService;
        import org.web3j.tx.ReadonlyTransactionManager;
        import org.web3j.tx.gas.DefaultGasProvider;

        void main() {
          String address = "0x" + "11".repeat(20);
          Web3j chain = Web3j.build(new HttpService("http://127.0.0.1:1"));
          var reader = new ReadonlyTransactionManager(chain, address);
          Outbox outbox = Outbox.load(address, chain, reader, new DefaultGasProvider());
          IO.println("admin() is " + outbox.admin().encodeFunctionCall());
          chain.shutdown();
        }
        """;
    assertContains(run("contracts-abi", program), "admin() is 0xf851a440\n");
  }

  @Test
  void chainConnectorsFindsItsFamiliesAndRunsGeneratedCode() throws Exception {
    String program =
        """
        import dev.mallard.chain.generated.fence.TakenPermissions;
        import dev.mallard.chain.spi.ConnectorProvider;

        void main() throws Exception {
          ServiceLoader.load(ConnectorProvider.class).forEach(one -> IO.println(one.family()));
          IO.println("size " + TakenPermissions.parseFrom(new byte[0]).getSerializedSize());
        }
        """;
    String classPath = build.classPathOf("chain-connectors");
    String output = build.java(classPath, write(program));
    assertContains(output, "algorand\n");
    assertContains(output, "size 0\n");
    // A user's project does not inherit from Mallard's parent pom. It must still get neither the
    // dependencies that the parent excludes, nor the test libraries.
    Pattern unwanted = Pattern.compile("/(awssdk|protobuf-java|junit|logback)/");
    assertFalse(unwanted.matcher(classPath).find(), classPath);
  }

  @Test
  void mallardClientFollowsAMessage() throws Exception {
    byte[] message = "{\"status\":\"delivered\",\"isFinal\":true}".getBytes(StandardCharsets.UTF_8);
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/v1/messages/1-2-3",
        exchange -> {
          exchange.sendResponseHeaders(200, message.length);
          exchange.getResponseBody().write(message);
          exchange.close();
        });
    node.start();
    try {
      String url = "http://127.0.0.1:" + node.getAddress().getPort();
      Path program = ROOT.resolve("docs/examples/Follow.java");
      String output = build.java(build.classPathOf("mallard-client"), program, url, "1-2-3");
      assertContains(output, "status delivered\n");
    } finally {
      node.stop(0);
    }
  }

  @Test
  void aCopyFromAnEarlierBuildDoesNotReplaceAMissingJar() throws Exception {
    assertContains(build.classPathOf("picsou"), "stake-registry-" + VERSION + ".jar");
    Path jar = file("stake-registry", ".jar");
    Path hidden = Files.move(jar, folder.resolve("hidden"));
    try {
      AssertionError failure =
          assertThrows(AssertionError.class, () -> build.classPathOf("picsou"));
      assertContains(failure.getMessage(), "dev.mallard:stake-registry:jar:" + VERSION);
    } finally {
      Files.move(hidden, jar);
    }
  }

  private Path file(String artifact, String suffix) {
    String name = artifact + "-" + VERSION + suffix;
    return build.repository().resolve("dev/mallard", artifact, VERSION, name);
  }

  private String run(String artifact, String program) throws Exception {
    return build.java(build.classPathOf(artifact), write(program));
  }

  private Path write(String program) throws IOException {
    return Files.writeString(folder.resolve("Program.java"), program);
  }

  /** Returns the paths of a jar's top-level types, without the extension. */
  private static List<String> typesIn(ZipFile jar, String extension) {
    return jar.stream()
        .map(ZipEntry::getName)
        .filter(name -> name.endsWith(extension) && !name.matches(".*(\\$|package-info).*"))
        .map(name -> name.substring(0, name.length() - extension.length()))
        .sorted()
        .toList();
  }

  private static void assertContains(String text, String part) {
    assertTrue(text.contains(part), text);
  }
}
