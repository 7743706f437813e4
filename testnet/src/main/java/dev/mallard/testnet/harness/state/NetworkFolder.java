package dev.mallard.testnet.harness.state;

import dev.mallard.operations.family.chain.PrivateRpcFile;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;

/**
 * The folder that holds a local network's state file, logs and one subfolder per node. {@link
 * #remove} deletes the files and subfolders that a network creates, with all their contents, and
 * keeps any others.
 */
public record NetworkFolder(Path root) {
  /** The default location, relative to the working directory. */
  public static final String DEFAULT = ".mallard/testnet";

  private static final String STATE = "network.json";
  private static final String USER_KEY = "user.json";
  private static final String USER_PASSWORD = "user.password";
  private static final List<String> OWNED =
      List.of("logs", "nodes", "chains", USER_KEY, USER_PASSWORD, STATE);

  public NetworkFolder {
    root = root.toAbsolutePath().normalize();
  }

  /**
   * Returns a random path in the system's temporary directory, for a network that ends with the
   * program that started it.
   */
  public static NetworkFolder temporary() {
    long random = new SecureRandom().nextLong();
    return new NetworkFolder(
        Path.of(System.getProperty("java.io.tmpdir"), "mallard-" + Long.toHexString(random)));
  }

  /** Creates the network's missing folders. On POSIX systems, only their owner can access them. */
  public void create() throws IOException {
    createPrivate(root);
    for (Path folder : List.of(logs(), chains(), root.resolve("nodes"))) {
      createPrivate(folder);
    }
  }

  /** Returns whether the folder is absent or empty, so that a network can use it safely. */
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

  /** Returns the file that describes the running network to other processes. */
  public Path stateFile() {
    return root.resolve(STATE);
  }

  /** Returns the folder that holds the logs of all child processes. */
  public Path logs() {
    return root.resolve("logs");
  }

  /** Returns the log file of the named child process. */
  public Path log(String name) {
    return logs().resolve(name + ".log");
  }

  /** Returns the chain file from which user commands read a chain's contract addresses. */
  public Path chainFile(long chainId) {
    return root.resolve("chain-" + chainId + ".toml");
  }

  /** Returns the keystore of the account that user commands send from. */
  public Path userKey() {
    return root.resolve(USER_KEY);
  }

  /** Returns the password file of the user's keystore. */
  public Path userPassword() {
    return root.resolve(USER_PASSWORD);
  }

  /** Returns the folder under which the chain nodes run and keep their data. */
  public Path chains() {
    return root.resolve("chains");
  }

  /** Returns the folder that holds a node's keys, configuration and data. */
  public Path node(String name) {
    return root.resolve("nodes").resolve(name);
  }

  /**
   * Returns the folder for a node's temporary files. It is inside the network's folder because a
   * killed node cannot clean up after itself.
   */
  public Path temporaryFiles(String name) {
    return root.resolve("nodes").resolve(name + ".tmp");
  }

  /**
   * Deletes the network's files, then this folder and its {@code .mallard} parent if they are
   * empty.
   */
  public void remove() throws IOException {
    for (ChainFamily family : ChainFamily.values()) {
      for (int side = 0; family.hasContracts() && side < NetworkPlan.CHAINS_MAX; side++) {
        Path file = chainFile(family.id(side).value());
        Files.deleteIfExists(file);
        Files.deleteIfExists(PrivateRpcFile.beside(file).path());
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

  /** Deletes a file or folder recursively if it exists, without following symbolic links. */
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
