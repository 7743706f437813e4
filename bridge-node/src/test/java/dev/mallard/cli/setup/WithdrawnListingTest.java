package dev.mallard.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.Mallard;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node's operator learns of the token routes and gas pools that a newer version of a
 * chain file omits.
 */
final class WithdrawnListingTest {
  private static final BridgeAddress KEPT = new RsmId(0x77).asAddress();
  private static final BridgeAddress ROUTE = new RsmId(0x78).asAddress();
  private static final BridgeAddress POOL = new RsmId(0x79).asAddress();

  @Test
  void remoteAddNamesEachWithdrawnListingAndItsRemoval(@TempDir Path folder) throws IOException {
    ChainFile local = SetupSample.chain(1);
    ChainFile remote = SetupSample.chain(2).with(ListedApplications.NONE.withRoute(KEPT));
    NodeFolder node = new NodeFolder(folder, new SecureRandom());
    node.createKey(SignatureSchemes.fastest(), 2);
    node.writeChain(local);
    node.writeChain(remote.with(remote.applications().withRoute(ROUTE).withGasPool(POOL)));
    node.writeConfig(
        NodeFolder.configOf(
            local,
            List.of(remote),
            Path.of("data"),
            SetupSample.endpoint(7001),
            "127.0.0.1",
            8001));
    Path newer = folder.resolve("newer.toml");
    remote.write(newer);

    String[] words = {"remote", "add", newer.toString(), "--config", node.config().toString()};
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    int code = Mallard.commandLineFor(words).setOut(writer).setErr(writer).execute(words);
    String text = out.toString();
    assertEquals(0, code, text);
    String options = " --at 2 --chain " + folder.resolve("chain-2.toml");
    assertTrue(text.contains("mallard route unlist " + ROUTE.toHex() + options), text);
    assertTrue(text.contains("mallard gas-pool unlist " + POOL.toHex() + options), text);
    assertFalse(text.contains(KEPT.toHex()), text);
  }
}
