package dev.mallard.testnet.responses;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The contents of a story's files at one moment, except for those that its chains write. */
final class FolderSnapshot {
  private final Path folder;
  private final Map<Path, byte[]> contents = new HashMap<>();

  private FolderSnapshot(Path folder) {
    this.folder = folder;
  }

  static FolderSnapshot of(Path folder) throws IOException {
    FolderSnapshot snapshot = new FolderSnapshot(folder);
    snapshot.collect(folder);
    return snapshot;
  }

  /**
   * Returns the files that have been created, changed or deleted since, in order of their paths.
   */
  List<Path> changedFiles() throws IOException {
    Map<Path, byte[]> present = of(folder).contents;
    return Stream.concat(contents.keySet().stream(), present.keySet().stream())
        .distinct()
        .filter(file -> !Arrays.equals(contents.get(file), present.get(file)))
        .sorted()
        .toList();
  }

  void restore(Path file) throws IOException {
    Files.write(file, contents.get(file));
  }

  private void collect(Path path) throws IOException {
    if (folder.relativize(path).toString().matches("algod|anvil.*")) {
      return;
    }
    if (Files.isDirectory(path)) {
      try (Stream<Path> children = Files.list(path)) {
        for (Path child : children.toList()) {
          collect(child);
        }
      }
    } else {
      contents.put(path, Files.readAllBytes(path));
    }
  }
}
