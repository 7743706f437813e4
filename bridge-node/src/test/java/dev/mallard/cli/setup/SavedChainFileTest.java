package dev.mallard.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.ListingFile;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that chain files are read after users have saved and edited them, and that secrets stay out
 * of them.
 */
final class SavedChainFileTest {
  private static final ChainFile CHAIN = SetupSample.chain(1);

  @TempDir private Path folder;

  private Path file() {
    return folder.resolve("a.toml");
  }

  private String refusal(String text) throws IOException {
    Files.writeString(file(), text);
    return assertThrows(IOException.class, () -> ChainFile.read(file())).getMessage();
  }

  private static String with(String key, String value) {
    return CHAIN.toToml().replaceFirst("(?m)^" + key + " = .*$", key + " = " + value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void windowsEncodingsAreRead(String charset) throws IOException {
    Files.writeString(
        file(), "\ufeff" + CHAIN.toToml().replace("\n", "\r\n"), Charset.forName(charset));
    assertEquals(CHAIN, ChainFile.read(file()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "tokens|\"0x5555555555555555555555555555555555555555\"|write a list",
        "tokens|[\"0x555555555555555555555555555555555555555\"]|39 digits",
        "bridge|\"0x17c5185167401eD00cF5F5b2fc97D9BBfDb7D026\"|checksum"
      })
  void aTypoIsReported(String key, String value, String cause) throws IOException {
    assertTrue(refusal(with(key, value)).contains(cause));
  }

  @Test
  void carriageReturnsAndQuotedNumbersAreRead() throws IOException {
    for (String text :
        List.of(
            CHAIN.toToml().replace('\n', '\r'),
            CHAIN.toToml().replace("\n", "\r\r\n"),
            with("id", "\"1\""))) {
      Files.writeString(file(), text);
      assertEquals(CHAIN, ChainFile.read(file()));
    }
  }

  @Test
  void copyAndPasteArtifactsAreReported() throws IOException {
    assertTrue(refusal("```toml\n" + CHAIN.toToml() + "```\n").contains("Markdown code fence"));
    assertTrue(refusal(with("id", "\u00a01")).contains("U+00A0"));
    assertTrue(refusal("# \u001b[0m\n" + CHAIN.toToml()).contains("U+001B"));
    assertTrue(refusal(with("rpc", "“http://host”")).contains("typographic quotes"));
  }

  @Test
  void aListingReplacesOnlyItsOwnLines() throws IOException {
    String text = "# My own note\n" + CHAIN.toToml();
    String edited = "routes = [ # [old]\n  \"" + CHAIN.inbox().toHex() + "\",\n] # checked\n";
    Files.writeString(file(), edited + text);
    Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-r-----"));
    ListedApplications listed = ListedApplications.NONE.withGasPool(CHAIN.outbox());
    new ListingFile(file()).write(listed);
    assertEquals(CHAIN.with(listed), ChainFile.read(file()));
    assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file())));
    new ListingFile(file()).write(ListedApplications.NONE);
    assertEquals(text, Files.readString(file()));
  }

  @Test
  void undoingAListingRestoresAFileThatWasPublishedWithOthers() throws IOException {
    ListedApplications published = ListedApplications.NONE.withRoute(CHAIN.inbox());
    String text = CHAIN.with(published).toToml() + "# The last line\n";
    Files.writeString(file(), text);
    new ListingFile(file()).write(published.withGasPool(CHAIN.outbox()));
    new ListingFile(file()).write(published);
    assertEquals(text, Files.readString(file()));
  }

  @Test
  void aNodesCopyMayListMoreThanTheGivenFileButNotLess() throws IOException {
    NodeFolder node = new NodeFolder(folder, new SecureRandom());
    ListedApplications own = ListedApplications.NONE.withRoute(CHAIN.inbox());
    node.writeChain(CHAIN.with(own));
    assertEquals(Optional.empty(), node.differingCopy(CHAIN));
    assertTrue(node.differingCopy(CHAIN.with(own.withGasPool(CHAIN.outbox()))).isPresent());
    assertTrue(node.differingCopy(CHAIN.withGateway(CHAIN.inbox())).isPresent());
  }

  @Test
  void aGatewayIsKeptThroughEveryChangeAndMustBeAnAddress() throws IOException {
    ChainFile with = CHAIN.withGateway(CHAIN.inbox());
    with.withRpc(with.rpc())
        .with(with.profile())
        .with(with.listing())
        .withTokens(List.of())
        .write(file());
    assertEquals(with, ChainFile.read(file()));
    assertTrue(refusal(CHAIN.toToml() + "gateway = \"0x12\"").contains("gateway"));
  }

  @Test
  void aHugeFileAndAFolderAreRefused() throws IOException {
    assertTrue(refusal("#".repeat(2 << 20)).contains("is larger than"));
    assertTrue(
        assertThrows(IOException.class, () -> ChainFile.read(folder))
            .getMessage()
            .contains("is a folder"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://u:secret@host", "http://host/v3/secret", "http://host?k=secret"})
  void aPrivateUrlStaysBesideThePublicFile(URI url) throws IOException {
    CHAIN.withRpc(url).write(file());
    assertFalse(
        Files.readString(file()).contains("secret@")
            || Files.readString(file()).contains(url.toString()));
    assertEquals(url, ChainFile.read(file()).rpc());
    assertEquals(URI.create("http://host"), ChainFile.read(file()).publicRpc());
    Path secret = folder.resolve("a.rpc");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)));
    Files.delete(secret);
    assertEquals(URI.create("http://host"), ChainFile.read(file()).rpc());
  }

  @Test
  void aReleasedFileWithAnAccessKeyStillWorksAndIsNotPublished() throws IOException {
    Files.writeString(file(), with("rpc", "\"https://u:p@host/v3/key\""));
    assertEquals(URI.create("https://u:p@host/v3/key"), ChainFile.read(file()).rpc());
    assertEquals(URI.create("https://host"), ChainFile.read(file()).publicRpc());
  }

  @Test
  void aListingIsReadAsItWasWritten() throws IOException {
    URI open = URI.create("https://rpc.example/eth");
    ChainFile listed =
        CHAIN.with(
            new ChainListing(
                Optional.of(open),
                Optional.of("A \"test\" \\ chain"),
                Optional.of("ETH"),
                Optional.of("Ether"),
                Optional.of(URI.create("https://scan.example"))));
    listed.write(file());
    assertEquals(listed, ChainFile.read(file()));
    Files.delete(folder.resolve("a.rpc"));
    assertEquals(listed.withRpc(open), ChainFile.read(file()));
    assertEquals(open, ChainFile.read(file()).publicRpc());
  }
}
