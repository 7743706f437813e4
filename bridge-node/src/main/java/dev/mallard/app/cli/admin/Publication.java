package dev.mallard.app.cli.admin;

import dev.mallard.config.input.Urls;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.ChainFileUrl;
import dev.mallard.family.chain.Fingerprint;
import dev.mallard.family.chain.PrivateRpcFile;
import dev.mallard.family.deploy.DeployRequest;
import dev.mallard.family.deploy.DeployTarget;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prepares a deployment's chain file for a web server, and explains how to share it. */
final class Publication {
  private final Path file;
  private final URI rpc;
  private final URI publicRpc;
  private final Optional<PrivateRpcFile> secret;

  Publication(DeployRequest request, DeployTarget.Draft draft, Path keystore) throws IOException {
    this.file = request.file();
    this.rpc = draft.file().map(ChainDescriptor::rpc).orElse(request.rpc());
    this.publicRpc =
        draft
            .file()
            .map(ChainDescriptor::publicRpc)
            .or(request.listing()::publicRpc)
            .orElse(Urls.withoutSecrets(rpc));
    this.secret =
        rpc.equals(publicRpc)
            ? Optional.empty()
            : Optional.of(PrivateRpcFile.forDeployment(file, draft.chain(), keystore));
  }

  /** Describes the published RPC URL, and where the private one is kept. */
  List<String> describeRpc() {
    List<String> lines = new ArrayList<>();
    String names = "Note: " + file + " names the RPC " + publicRpc;
    String remedy = " To publish another, repeat this command with --public-rpc URL.";
    if (ChainFileUrl.isLoopback(publicRpc)) {
      lines.add(names + ", which other machines cannot reach." + remedy);
    } else if (secret.isPresent() && publicRpc.equals(Urls.withoutSecrets(rpc))) {
      lines.add(
          names + " without its credentials, path and query, so it may refuse others." + remedy);
    } else {
      lines.add(names + ". The other chain's operators and all users must reach it." + remedy);
    }
    secret.ifPresent(kept ->
        lines.add(
            "Your commands use the private URL in "
                + kept.path()
                + ". Do not publish its folder."));
    return lines;
  }

  /** Stores the private URL. Later writes of the chain file keep it in the same place. */
  void storePrivateRpc() throws IOException {
    if (secret.isPresent()) {
      secret.get().write(rpc);
    }
  }

  /** Returns the finished file's fingerprint, with instructions. */
  List<String> describeSharing() throws IOException {
    Fingerprint fingerprint = Fingerprint.of(file);
    String name =
        URLEncoder.encode(String.valueOf(file.getFileName()), StandardCharsets.UTF_8)
            .replace("+", "%20");
    return List.of(
        "Fingerprint: " + fingerprint,
        "Next: publish the file on your web server, and send its URL to both chains' validators and",
        "the other administrator, over a channel that they trust and that does not depend on that server:",
        "  https://YOUR-HOST/" + name + "#" + fingerprint,
        "They pass it, or a copy of the file, to `mallard validator setup` and `mallard connect`.");
  }
}
