package dev.mallard.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class PrintableWriterTest {
  @Test
  void replacesControlCharactersExceptTabAndNewline() {
    StringWriter shown = new StringWriter();
    PrintableWriter.over(new PrintWriter(shown)).print("\033[2J$1\r\u009b\u202eä\tb\n");
    assertEquals("?[2J$1???ä\tb\n", shown.toString());
  }
}
