package dev.mallard.cli.setup;

import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Extends the fixtures of {@link AlgorandSample} with a chain file that lists token routes and a
 * gas pool, the copy that {@code mallard remote add} makes, and a validator's authorization.
 */
final class ListingSample {
  static final ListedApplications LISTED =
      new ListedApplications(
          List.of(new RsmId(0x708).asAddress(), new RsmId(0x709).asAddress()),
          List.of(new RsmId(0x70a).asAddress()));

  private ListingSample() {}

  /** Writes all fixtures of set-up files to the folder given as the only argument. */
  public static void main(String[] args) throws IOException {
    AlgorandSample.main(args);
    Path file = Path.of(args[0], "chain-7.toml");
    SetupSample.chain(7).write(file);
    new ListingFile(file).write(LISTED);

    Path node = Files.createDirectory(Path.of(args[0], "copied"));
    ChainFile remote = ChainSettingsSample.chain();
    CopiedChainFile copy = new CopiedChainFile(node, remote.id());
    List<Path> missing = copy.missing();
    remote.write(node.resolve(NodeFolder.nameOf(remote.id())));
    copy.remember(missing, file);

    Files.writeString(Path.of(args[0], "authorization.json"), authorization().toJson());
  }

  static Authorization authorization() {
    BridgeKey key = BridgeKey.of(SignatureSchemes.fastest(), Bytes32.repeat((byte) 7).toArray());
    ChainFile chain = SetupSample.chain(7);
    return new Authorization(
            chain.id(),
            chain.registry(),
            key.address(),
            new RsmId(0x70b).asAddress(),
            1_799_000_000,
            Optional.empty())
        .signedBy(key);
  }
}
