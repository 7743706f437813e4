package dev.mallard.evm.gateway;

import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.contracts.Gateway;
import dev.mallard.evm.client.ContractBuild;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The creation code of every gateway that a release has deployed. A gateway is verified by its
 * CREATE2 address, which needs the whole code, so earlier releases' builds are kept as resources.
 */
final class GatewayBuilds {
  private GatewayBuilds() {}

  /** Returns the creation code of each known build, in hex and without constructor arguments. */
  static List<String> all() throws IOException {
    return List.of(
        ContractBuild.code(EvmVersion.CANCUN, Gateway.BINARY),
        ContractBuild.code(EvmVersion.ISTANBUL, Gateway.BINARY),
        released("0.2.0/Gateway.bin"),
        released("0.2.0/istanbul/Gateway.bin"));
  }

  private static String released(String name) throws IOException {
    try (InputStream code = GatewayBuilds.class.getResourceAsStream(name)) {
      if (code == null) {
        throw new IOException("the bridge-node jar lacks " + name + ": rebuild the package");
      }
      return new String(code.readAllBytes(), StandardCharsets.US_ASCII).strip();
    }
  }
}
