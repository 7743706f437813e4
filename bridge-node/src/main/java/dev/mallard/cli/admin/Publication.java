package dev.mallard.cli.admin;

import dev.mallard.config.input.Urls;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainFileUrl;
import dev.mallard.operations.family.chain.Fingerprint;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.PrivateRpcFile;
import dev.mallard.operations.family.model.deploy.DeployDraft;
import dev.mallard.operations.family.model.deploy.DeployRequest;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Copies a deployment's chain file to a web server, and explains how to share it. The fingerprint
 * that it prints is always the hash of the original file, which the server cannot change.
 */
final class Publication {
  private final Path file;
  private final Optional<ChainDescriptor> existing;
  private final Optional<Path> copy;
  private final URI rpc;
  private final URI publicRpc;

  Publication(DeployRequest request, DeployDraft draft, Optional<Path> webRoot) {
    this.file = request.file();
    this.existing = request.existing();
    this.copy = webRoot.map(folder -> folder.resolve(request.file().getFileName()));
    this.rpc = draft.file().map(ChainDescriptor::rpc).orElse(request.rpc());
    this.publicRpc =
        draft
            .file()
            .map(ChainDescriptor::publicRpc)
            .or(request.listing()::publicRpc)
            .orElse(Urls.withoutSecrets(rpc));
  }

  /**
   * Fails if the web server's folder is not writable, holds the keystore or the original chain
   * file, or has an unrelated file that the copy would overwrite.
   */
  void requireSafeWebRoot(Optional<Path> keystore) throws IOException {
    if (copy.isEmpty()) {
      return;
    }
    Path root = folderOf(copy.get());
    if (!Files.isDirectory(root) || !Files.isWritable(root)) {
      throw new IOException("--publish " + root + " is not a writable folder");
    }
    for (Path kept : Stream.concat(Stream.of(file), keystore.stream()).toList()) {
      if (folderOf(kept).startsWith(root)) {
        throw new IOException(
            "--publish " + root + " holds " + kept + ": keep --out and --key in a private folder");
      }
    }
    if (Files.exists(copy.get()) && !isSameDeployment(copy.get())) {
      throw new IOException(
          copy.get() + " exists and does not describe this deployment: move it away");
    }
  }

  private boolean isSameDeployment(Path published) {
    try {
      ChainDescriptor other = Families.read(published);
      return existing
          .filter(own -> own.id().equals(other.id()) && own.outbox().equals(other.outbox()))
          .isPresent();
    } catch (IOException unrelatedFile) {
      return false;
    }
  }

  private static Path folderOf(Path path) throws IOException {
    Path folder = path.toAbsolutePath().resolveSibling(".");
    return Files.exists(folder) ? folder.toRealPath() : folder.normalize();
  }

  /** Describes the published RPC URL. */
  String describeRpc() {
    String names = "Note: " + file + " names the RPC " + publicRpc;
    String remedy = " To publish another, repeat this command with --public-rpc URL.";
    if (ChainFileUrl.isLoopback(publicRpc)) {
      return names + ", which other machines cannot reach." + remedy;
    }
    return names + ". The other chain's operators and all users must reach it." + remedy;
  }

  /** Says where the private RPC URL is kept, if there is one. */
  Optional<String> privateRpcNote() {
    if (rpc.equals(publicRpc)) {
      return Optional.empty();
    }
    String note =
        "Commands here use the private URL in " + PrivateRpcFile.beside(file).path() + ".";
    return Optional.of(
        copy.isPresent()
            ? note
            : note + " Never let a web server serve that folder: use --publish FOLDER instead.");
  }

  /**
   * Returns a warning if the chain file lists token routes or gas pools, because all who use the
   * file will trust those contracts.
   */
  Optional<String> listingNote() {
    return existing
        .filter(chain -> !chain.applications().equals(ListedApplications.NONE))
        .map(_ ->
            "Note: " + file + " lists token routes or gas pools. Its readers will trust them.");
  }

  /** Replaces the copy in the web root atomically, if there is a web root. */
  void publish() throws IOException {
    if (copy.isPresent()) {
      Path next = copy.get().resolveSibling(file.getFileName() + ".new");
      Files.deleteIfExists(next);
      Files.write(next, Files.readAllBytes(file), StandardOpenOption.CREATE_NEW);
      Files.move(next, copy.get(), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /**
   * Returns the lines that show the finished chain file's fingerprint, and tell how to share the
   * file.
   */
  List<String> describeSharing() throws IOException {
    Fingerprint fingerprint = Fingerprint.of(file);
    String name =
        URLEncoder.encode(String.valueOf(file.getFileName()), StandardCharsets.UTF_8)
            .replace("+", "%20");
    String next =
        copy.map(published -> "send the URL of " + published)
            .orElse("publish the file on your web server, and send its URL");
    return List.of(
        "Fingerprint: " + fingerprint,
        "Next: " + next + " to both chains' validators and",
        "the other administrator, over a channel that they trust and that does not depend on the web server:",
        "  https://YOUR-HOST/" + name + "#" + fingerprint,
        "They pass it, or a copy of the file, to `mallard validator setup` and `mallard connect`.");
  }
}
