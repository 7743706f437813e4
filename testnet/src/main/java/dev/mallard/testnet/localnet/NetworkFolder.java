package dev.mallard.testnet.localnet;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;

/**
 * Where a network keeps everything it has: state file, logs, and a folder for each node. Removing
 * touches only what a network puts there.
 */
public record NetworkFolder(Path root) {
  /** Where a network lives unless told otherwise, below the current folder. */
  public static final String DEFAULT = ".mallard/testnet";

  private static final String STATE = "network.json";
  private static final String USER_KEY = "user.json";
  private static final String USER_PASSWORD = "user.password";
  private static final List<String> OWNED =
      List.of("logs", "nodes", "chains", USER_KEY, USER_PASSWORD, STATE);

  public NetworkFolder {
    root = root.toAbsolutePath().normalize();
  }

  /** A new name among the system's temporary folders, for networks that end with their program. */
  public static NetworkFolder temporary() {
    long random = new SecureRandom().nextLong();
    return new NetworkFolder(
        Path.of(System.getProperty("java.io.tmpdir"), "mallard-" + Long.toHexString(random)));
  }

  /** Makes the folders that a network writes into, for this user alone. */
  public void create() throws IOException {
    createPrivate(root);
    for (Path folder : List.of(logs(), chains(), root.resolve("nodes"))) {
      createPrivate(folder);
    }
  }

  /** Whether there is nothing yet that a network could take for its own. */
  public boolean isAbsentOrEmpty() throws IOException {
    return !Files.exists(root) || isEmptyFolder(root);
  }

  private static boolean isEmptyFolder(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return false;
    }
    try (var entries = Files.newDirectoryStream(path)) {
      return !entries.iterator().hasNext();
    }
  }

  private static void createPrivate(Path folder) throws IOException {
    if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } else {
      Files.createDirectories(folder);
    }
  }

  /** What runs here, for other processes. */
  public Path stateFile() {
    return root.resolve(STATE);
  }

  /** Every child's log. */
  public Path logs() {
    return root.resolve("logs");
  }

  /** Log of one child. */
  public Path log(String name) {
    return logs().resolve(name + ".log");
  }

  /** A chain's contracts, as users' commands read them. */
  public Path chainFile(long chainId) {
    return root.resolve("chain-" + chainId + ".toml");
  }

  /** The account that users' commands send from. */
  public Path userKey() {
    return root.resolve(USER_KEY);
  }

  /** Its password. */
  public Path userPassword() {
    return root.resolve(USER_PASSWORD);
  }

  /** Working folder of the chains. */
  public Path chains() {
    return root.resolve("chains");
  }

  /** Keys, configuration and data of one node. */
  public Path node(String name) {
    return root.resolve("nodes").resolve(name);
  }

  /** Temporary files of one node: a killed one cannot remove them itself. */
  public Path temporaryFiles(String name) {
    return root.resolve("nodes").resolve(name + ".tmp");
  }

  /**
   * Deletes what a network put here, and the folder and its {@code .mallard} parent if nothing else
   * is in them.
   */
  public void remove() throws IOException {
    for (ChainFamily family : ChainFamily.values()) {
      for (int side = 0; family.hasContracts() && side < NetworkPlan.CHAINS_MAX; side++) {
        Files.deleteIfExists(chainFile(family.id(side).value()));
      }
    }
    for (String name : OWNED) {
      deleteTree(root.resolve(name));
    }
    deleteIfEmpty(root);
    Path parent = root.getParent();
    if (parent != null && parent.endsWith(".mallard")) {
      deleteIfEmpty(parent);
    }
  }

  private static void deleteIfEmpty(Path folder) throws IOException {
    if (isEmptyFolder(folder)) {
      Files.delete(folder);
    }
  }

  /** Removes a folder with all that is in it, if it is there; follows no links. */
  public static void deleteTree(Path tree) throws IOException {
    if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
      try (var entries = Files.newDirectoryStream(tree)) {
        for (Path entry : entries) {
          deleteTree(entry);
        }
      }
    }
    Files.deleteIfExists(tree);
  }
}
