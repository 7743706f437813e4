package dev.mallard.testnet.rules;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the repository's Markdown pages. */
public final class MarkdownPages {
  private static final Pattern IGNORED = Pattern.compile("target|node_modules|\\.(?!ci|github).*");

  private MarkdownPages() {}

  /** Returns the text of every page, by its path from the repository's root. */
  public static Map<String, String> all() throws IOException {
    Map<String, String> pages = new TreeMap<>();
    collect(SpecMapTest.ROOT, pages);
    return pages;
  }

  private static void collect(Path folder, Map<String, String> pages) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (name.endsWith(".md")) {
          pages.put(SpecMapTest.ROOT.relativize(entry).toString(), Files.readString(entry));
        } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
            && !IGNORED.matcher(name).matches()) {
          collect(entry, pages);
        }
      }
    }
  }
}
