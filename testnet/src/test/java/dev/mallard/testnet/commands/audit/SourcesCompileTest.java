package dev.mallard.testnet.commands.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.evm.code.Compilation;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.upgrade.ReleasedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compiles what {@code mallard sources} writes, as a block explorer does, for every release. */
@Tag("system")
@Tag("daily")
final class SourcesCompileTest {
  /**
   * A script that runs solc. It gives solc no callback for imports, so the input must contain every
   * source file.
   */
  private static final String COMPILE =
      """
      const solc = require('solc');
      const { compile } = require('./cached-solc.cjs');
      const { contracts, errors } = JSON.parse(compile(require('fs').readFileSync(0, 'utf8')));
      console.log(JSON.stringify({ version: solc.version(), contracts, errors }));
      """;

  @TempDir private Path temp = Path.of("");

  static List<Compilation> recentBuilds() {
    List<String> recent = List.of(Compilation.CURRENT_RELEASE, ReleasedProgram.NEWEST.version());
    return Compilation.ALL.stream().filter(build -> recent.contains(build.release())).toList();
  }

  static List<Compilation> olderBuilds() {
    return Compilation.ALL.stream().filter(build -> !recentBuilds().contains(build)).toList();
  }

  @ParameterizedTest
  @MethodSource("olderBuilds")
  @Tag("old-release")
  void theSourcesOfOlderReleasesGiveTheDeployedCode(Compilation build) throws Exception {
    theSourcesGiveTheDeployedCode(build);
  }

  @ParameterizedTest
  @MethodSource("recentBuilds")
  void theSourcesGiveTheDeployedCode(Compilation build) throws Exception {
    try (SetupChain chain = new SetupChain(temp, 31_521, 0)) {
      FullDeployment deployment = new FullDeployment(chain, build, "SonicStake");
      Map<String, JsonNode> outputs = new HashMap<>();
      for (var exported : deployment.export(temp.resolve("out")).entrySet()) {
        Path folder = exported.getValue();
        Path inputFile = folder.resolve("standard-input.json");
        String input = Files.readString(inputFile);
        if (!outputs.containsKey(input)) {
          outputs.put(input, compile(inputFile));
        }
        JsonNode output = outputs.get(input);
        assertEquals(
            "v" + output.required("version").stringValue(),
            Files.readString(folder.resolve("compiler-version.txt")) + ".Emscripten.clang");
        String[] name = Files.readString(folder.resolve("contract-name.txt")).split(":", 2);
        JsonNode evm =
            output.required("contracts").required(name[0]).required(name[1]).required("evm");
        assertEquals(
            deployment.creations.get(exported.getKey()),
            evm.at("/bytecode/object").stringValue()
                + Files.readString(folder.resolve("constructor-arguments.txt")),
            name[1]);
        assertEquals(
            withoutImmutables(chain.client.code(exported.getKey()), evm),
            evm.at("/deployedBytecode/object").stringValue(),
            name[1]);
      }
      for (JsonNode output : outputs.values()) {
        assertAdaptersMatch(build, output);
      }
    }
  }

  /**
   * Asserts that each other stake adapter compiles to the creation code that Mallard has for it. A
   * deployment has only one adapter, so the others cannot be compared with code on the chain.
   */
  private static void assertAdaptersMatch(Compilation build, JsonNode output) throws IOException {
    for (String name : List.of("CosmosStaking", "QbftContractStake", "QbftHeaderStake")) {
      ContractBuild.find(build, name)
          .ifPresent(adapter ->
              assertEquals(
                  adapter.creation(),
                  output
                      .required("contracts")
                      .required(adapter.file())
                      .required(name)
                      .at("/evm/bytecode/object")
                      .stringValue(),
                  name));
    }
  }

  private static String withoutImmutables(String deployed, JsonNode evm) {
    StringBuilder code = new StringBuilder(Numeric.cleanHexPrefix(deployed));
    for (JsonNode start : evm.at("/deployedBytecode/immutableReferences").findValues("start")) {
      code.replace(2 * start.intValue(), 2 * start.intValue() + 64, "0".repeat(64));
    }
    return code.toString();
  }

  private JsonNode compile(Path input) throws Exception {
    Path output = temp.resolve("output.json");
    Path errors = temp.resolve("errors.txt");
    Process solc =
        new ProcessBuilder("node", "-e", COMPILE)
            .directory(Checkout.find("contracts-abi").orElseThrow().toFile())
            .redirectInput(input.toFile())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      assertTrue(solc.waitFor(Duration.ofMinutes(20)), "solc did not finish");
      assertEquals(0, solc.exitValue(), Files.readString(errors));
    } finally {
      solc.destroyForcibly();
    }
    JsonNode result = JsonMapper.shared().readTree(output);
    assertTrue(result.has("contracts"), result::toString);
    return result;
  }
}
