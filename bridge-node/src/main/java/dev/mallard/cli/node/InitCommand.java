package dev.mallard.cli.node;

import dev.mallard.chain.http.TokenUrl;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.traits.FamilyTexts;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code mallard init} command, which creates a validator's bridge key and node configuration.
 */
@Command(
    name = "init",
    description = "Create a validator's key, its password and node.toml. Existing files are kept.")
public final class InitCommand extends BaseCommand {

  @Mixin private InitOptions options = new InitOptions();

  @Override
  public Integer call() throws IOException {
    InitOptions.NodeFiles files = options.read();
    Family family = Families.of(files.local());
    FamilyTexts texts = family.traits().texts();
    NodeFolder node = files.folder();
    if (Files.exists(node.config())) {
      options.requireSameConnection(files);
    }
    files.requireSameChains();
    BridgeKey key = node.makeKey(SignatureSchemes.fastest(), BridgeKeystore.WORK);
    files.keptListings().forEach(this::warn);
    files.copyChains();
    for (ChainDescriptor chain : files.chains()) {
      if (Files.notExists(node.config())) {
        node.addPrivateRpc(chain);
      }
    }
    boolean isNew = node.writeConfig(files.config());
    println("The bridge key is " + key.address().toHex() + ". Back up its keystore and password.");
    String account = family.traits().notation().account(key.address());
    if (!account.equals(key.address().toHex())) {
      println("Its account, which pays for the node's transactions, is " + account + ".");
    }
    println(
        isNew
            ? node.config() + " is written."
            : node.config() + " already exists and was not changed.");
    if (!isNew) {

      warnOfUnused("on an existing node.toml: set remote.rpc-urls there", "--remote-rpc");
      printMissingRemotes(node, files.remotes());
    }
    texts.keyWarning().ifPresent(this::println);
    texts.nextSteps().forEach(this::println);
    return ExitCode.OK;
  }

  /**
   * Prints the section to add for each remote chain that an existing {@code node.toml} lacks, such
   * as a chain connected after the file was written.
   */
  private void printMissingRemotes(NodeFolder node, List<ChainDescriptor> remoteChains)
      throws IOException {

    for (ChainDescriptor other : remoteChains) {
      if (!node.hasRemote(other)) {
        println("To serve " + other.label() + " too, add this to it:");
        URI url = other.rpc();
        URI shown = TokenUrl.token(url).isPresent() ? TokenUrl.with(url, "TOKEN") : url;
        println(NodeFolder.remoteOf(other.withRpc(shown)));
      }
    }
  }
}
