package dev.mallard.operations.evm.code;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One release's contracts, compiled for one EVM version. Its files are resources that {@code
 * compile.mjs} in {@code contracts-abi} writes.
 *
 * @param target solc's name of the EVM version
 */
public record Compilation(String release, String target) {
  /** The first release that deploys the contracts of this source tree. */
  public static final String CURRENT_RELEASE = "0.6.0";

  /**
   * All compilations, those with the newest core contracts first. Releases 0.4.0 to 0.6.0 have the
   * same core contracts. They are in ascending order, so that a contract is attributed to the
   * oldest of these releases that has its code.
   */
  public static final List<Compilation> ALL =
      List.of(
          new Compilation("0.4.0", "prague"),
          new Compilation("0.4.0", "istanbul"),
          new Compilation("0.5.0", "prague"),
          new Compilation("0.5.0", "istanbul"),
          new Compilation(CURRENT_RELEASE, "prague"),
          new Compilation(CURRENT_RELEASE, "istanbul"),
          new Compilation("0.3.0", "prague"),
          new Compilation("0.3.0", "istanbul"),
          new Compilation("0.2.0", "prague"),
          new Compilation("0.2.0", "istanbul"),
          new Compilation("0.1.0", "prague"),
          new Compilation("0.1.0", "shanghai"));

  /** Returns solc's standard JSON input, which includes all imported files. */
  public byte[] standardInput() throws IOException {
    return read("input");
  }

  List<CompiledContract> readContracts() throws IOException {
    JsonNode code = JsonMapper.shared().readTree(read("code"));
    List<CompiledContract> contracts = new ArrayList<>();
    for (var named : code.required("contracts").properties()) {
      JsonNode contract = named.getValue();
      Map<String, List<Integer>> immutables = new HashMap<>();
      contract
          .required("immutables")
          .forEachEntry((name, offsets) ->
              immutables.put(name, offsets.valueStream().map(JsonNode::intValue).toList()));
      contracts.add(
          new CompiledContract(
              this,
              code.required("compiler").stringValue(),
              contract.required("file").stringValue(),
              named.getKey(),
              contract.required("creation").stringValue(),
              contract.required("runtimeOffset").intValue(),
              contract.required("runtimeLength").intValue(),
              immutables));
    }
    return contracts;
  }

  private byte[] read(String kind) throws IOException {
    String folder = release.equals(CURRENT_RELEASE) ? "evm" : "evm-" + release;
    try (InputStream packed = ContractBuild.open(folder + "/" + target + "." + kind + ".json.gz");
        InputStream json = new GZIPInputStream(packed)) {
      return json.readAllBytes();
    }
  }
}
