package dev.mallard.testnet.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Searches the repository's sources, for rules that compiled classes cannot show. */
final class Sources {
  private Sources() {}

  /** Returns the names of the files in which a pattern occurs. */
  static List<String> matching(String regex, String... folders) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    List<String> names = new ArrayList<>();
    for (String folder : folders) {
      try (Stream<Path> files = Files.walk(SpecMapTest.ROOT.resolve(folder))) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          if (pattern.matcher(Files.readString(file)).find()) {
            names.add(file.getFileName().toString());
          }
        }
      }
    }
    return names;
  }
}
