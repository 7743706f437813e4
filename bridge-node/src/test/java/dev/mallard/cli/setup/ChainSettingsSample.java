package dev.mallard.cli.setup;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Extends the TOML fixtures of {@link SetupSample} with a chain that uses the settings introduced
 * in 0.2.0: a chain profile, public details such as its name and explorer, a gateway contract and a
 * private RPC URL.
 */
final class ChainSettingsSample {
  private ChainSettingsSample() {}

  /**
   * Writes the TOML fixtures of {@link SetupSample} and of this class to the folder given as the
   * only argument.
   */
  public static void main(String[] args) throws IOException {
    SetupSample.main(args);
    chain().write(Path.of(args[0], "chain-5.toml"));
    Files.writeString(
        Path.of(args[0], "profile-node.toml"),
        NodeFolder.configOf(
            chain(),
            List.of(SetupSample.chain(2)),
            Path.of("data"),
            SetupSample.endpoint(7005),
            "127.0.0.1",
            8005));
  }

  static ChainFile chain() {
    return SetupSample.chain(5)
        .withRpc(URI.create("http://127.0.0.1:8545/private"))
        .withGateway(new RsmId(0x507).asAddress())
        .with(
            new ChainListing(
                Optional.of(URI.create("https://rpc.example/public")),
                Optional.of("Sample Chain"),
                Optional.of("SMP"),
                Optional.of("Sample"),
                Optional.of(URI.create("https://explorer.example"))))
        .with(
            new ChainProfile(
                Map.of(
                    ProfileKey.FINALITY, "instant",
                    ProfileKey.TRANSACTION_TYPE, "legacy",
                    ProfileKey.EVM_VERSION, "london",
                    ProfileKey.TRANSACTION_GAS_MAX, "16000000",
                    ProfileKey.TRANSACTION_BYTES_MAX, "65536",
                    ProfileKey.EMPTY_BLOCKS, "false",
                    ProfileKey.LOG_RANGE_BLOCKS_MAX, "500",
                    ProfileKey.BATCH_CALLS_MAX, "10",
                    ProfileKey.TIP_WEI_MIN, "1000",
                    ProfileKey.FEE_WEI_MAX, "500000000000")));
  }
}
