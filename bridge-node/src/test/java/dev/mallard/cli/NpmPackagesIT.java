package dev.mallard.cli;

import static dev.mallard.cli.ExternalBuild.ROOT;
import static dev.mallard.cli.ExternalBuild.VERSION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs each npm tarball with npm, in a project outside the checkout, and uses it. {@code
 * DocExamples} in {@code testnet} runs the same tarballs against a real bridge.
 */
@Tag("system")
@Tag("daily")
final class NpmPackagesIT {
  /**
   * A sample dapp in TypeScript. Its deliberate type errors check the package's types: if those are
   * missing or are "any", the expected errors do not occur, and the compilation fails.
   */
  private static final String DAPP =
      """
      import { connect, fromKey } from 'mallard-client';
      import { newNonce } from 'mallard-client/algorand';

      export async function transfer(url: string) {
        const key = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
        const mallard = await connect(url, { wallet: fromKey(key) });
        const token = '0x0000000000000000000000000000000000000000';
        const message = await mallard.transfer({ from: 31337, to: 31338, token, amount: 10n ** 18n });
        // @ts-expect-error: a status, whose type comes from the OpenAPI document, is not a number
        const status: number = (await message.outcome()).status;
        // @ts-expect-error: a nonce is a bigint
        const nonce: string = newNonce();
        console.log(status, typeof nonce);
      }
      """;

  private static final String RUN_DAPP =
      """
      import { transfer } from './dapp.mjs';

      const { startFakeNode } = await import(process.argv[2]);
      const node = await startFakeNode();
      await transfer(node.url);
      await node.close();
      """;

  private static final String COMPILE_GUESTBOOK =
      """
      import { Interface } from 'ethers';
      import outbox from 'mallard-contracts/abi/Outbox.json' with { type: 'json' };
      import { compile, explain } from './chains.mjs';

      const abi = new Interface(outbox);
      console.log(abi.encodeFunctionData('admin'));
      console.log(explain(new Interface(['error NothingWritten()']).encodeErrorResult('NothingWritten'), compile('Guestbook')));
      """;

  @TempDir private Path folder = Path.of("");

  @Test
  void aTypeScriptProjectSendsATransferWithTheClient() throws Exception {
    String module = "bridge-node";
    ExternalBuild build =
        install(module, "mallard-client", pinned(module, "typescript"), pinned(module, "algosdk"));
    Files.writeString(folder.resolve("dapp.mts"), DAPP);
    Files.writeString(folder.resolve("main.mjs"), RUN_DAPP);
    build.run(
        "node_modules/.bin/tsc", "--strict", "--skipLibCheck", "--module", "nodenext", "dapp.mts");
    String fakeNode = ROOT.resolve(module, "web/test/fake-node.mjs").toUri().toString();
    assertEquals("delivered bigint\n", build.run("node", "main.mjs", fakeNode));
  }

  @Test
  void aSolidityProjectCompilesAgainstTheContractsAndUsesTheirAbis() throws Exception {
    String module = "contracts-abi";
    ExternalBuild build =
        install(module, "mallard-contracts", pinned(module, "solc"), pinned(module, "ethers"));
    build.run("cp", "-r", "node_modules/mallard-contracts/example/.", ".");
    Files.writeString(folder.resolve("main.mjs"), COMPILE_GUESTBOOK);
    assertEquals("0xf851a440\nNothingWritten()\n", build.run("node", "--no-warnings", "main.mjs"));
  }

  /** Installs the tarball that a module has built, and other packages from the registry. */
  private ExternalBuild install(String module, String name, String... others) throws Exception {
    Files.writeString(folder.resolve("package.json"), "{\"private\": true}");
    List<String> command =
        new ArrayList<>(List.of("npm", "install", "--ignore-scripts", "--no-audit", "--no-fund"));
    command.add(ROOT.resolve(module, "target", name + "-" + VERSION + ".tgz").toString());
    command.addAll(List.of(others));
    ExternalBuild build = new ExternalBuild("npm", folder);
    build.run(command.toArray(String[]::new));
    assertTrue(Files.exists(folder.resolve("node_modules", name, "LICENSE")), "no licence");
    return build;
  }

  /** Returns a package's name with the version that a folder of the checkout uses. */
  private static String pinned(String project, String name) throws IOException {
    JsonObject file = new JsonObject(Files.readString(ROOT.resolve(project, "package.json")));
    JsonObject versions = new JsonObject();
    for (String key : file.fieldNames()) {
      if (key.matches(".*[dD]ependencies")) {
        versions.mergeIn(file.getJsonObject(key));
      }
    }
    return name + "@" + versions.getString(name);
  }
}
