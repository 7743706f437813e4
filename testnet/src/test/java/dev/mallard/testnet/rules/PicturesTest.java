package dev.mallard.testnet.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.NodeList;

/** Tests that the text in the documentation's SVG images keeps its spacing in a browser. */
final class PicturesTest {
  /**
   * SVG text must not have leading or consecutive spaces, because browsers collapse them even if
   * {@code xml:space} says to preserve them.
   */
  @Test
  void textHasNoSpacesThatBrowsersCollapse() throws Exception {
    List<Path> pictures = pictures();
    assertFalse(pictures.isEmpty());
    List<String> collapsible = new ArrayList<>();
    for (Path picture : pictures) {
      NodeList texts =
          DocumentBuilderFactory.newInstance()
              .newDocumentBuilder()
              .parse(picture.toFile())
              .getElementsByTagName("text");
      for (int i = 0; i < texts.getLength(); i++) {
        String text = texts.item(i).getTextContent();
        if (text.startsWith(" ") || text.contains("  ")) {
          collapsible.add(picture.getFileName() + ": " + text);
        }
      }
    }
    assertEquals(List.of(), collapsible);
  }

  private static List<Path> pictures() throws IOException {
    try (Stream<Path> files = Files.list(SpecMapTest.ROOT.resolve("docs"))) {
      return files.filter(file -> file.toString().endsWith(".svg")).sorted().toList();
    }
  }
}
