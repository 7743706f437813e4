package dev.mallard.testnet.harness.chain;

import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The data folder and ports of a geth without peers, which a consensus client drives. */
record GethHome(Path program, Path folder, int rpcPort, int enginePort) {
  /**
   * The Amsterdam fork time of a chain that has those rules from the start. The fork must cover the
   * genesis block too, because geth estimates gas on that block whenever a reorg has removed block
   * 1.
   */
  static final OptionalLong AT_GENESIS = OptionalLong.of(0);

  /** Creates the folder with a genesis block, and picks free ports. */
  static GethHome create(Path program, Path folder, RsmId id, OptionalLong amsterdam)
      throws IOException {
    Files.createDirectories(folder);
    String development =
        CommandResult.run(List.of(program.toString(), "--verbosity=0", "--dev", "dumpgenesis"))
            .orThrow();
    Path genesis =
        Files.writeString(
            folder.resolve("genesis.json"), EthGenesis.forGeth(id, development, amsterdam));
    // Only a configuration file, not a flag, can stop geth from listening for peers.
    Files.writeString(folder.resolve("geth.toml"), "[Node.P2P]\nListenAddr = \"\"\n");
    CommandResult.runOrThrow(
        program.toString(),
        "init",
        "--datadir=" + folder,
        "--state.scheme=hash",
        genesis.toString());
    List<Integer> ports = FreePorts.pick(2);
    return new GethHome(program, folder, ports.get(0), ports.get(1));
  }

  /**
   * Returns the command line that starts geth in the folder. It runs as an archive node, because
   * bridge nodes read the state of the finalized block however old it is.
   *
   * @param amsterdam the time of the Amsterdam fork in seconds, or empty if it is not scheduled
   * @param apis the namespaces of its HTTP API, separated by commas
   */
  List<String> command(OptionalLong amsterdam, String apis) {
    String arguments =
        String.format(
            Locale.ROOT,
            """
            --datadir . --state.scheme hash --gcmode archive --syncmode full --cache 64 --verbosity 2
            --config geth.toml --nodiscover --maxpeers 0 --nat none --ipcdisable
            --http --http.addr 127.0.0.1 --http.port %1$d --http.corsdomain *
            --http.api %5$s --ws --ws.addr 127.0.0.1 --ws.port %1$d
            --authrpc.addr 127.0.0.1 --authrpc.port %2$d --authrpc.jwtsecret jwt.hex
            --miner.gaslimit %3$d --miner.gasprice 1 %4$s
            """,
            rpcPort,
            enginePort,
            EthGenesis.BLOCK_GAS,
            amsterdam.isPresent() ? "--override.amsterdam " + amsterdam.getAsLong() : "",
            apis);
    return Stream.concat(
            Stream.of(program.toString()), Stream.of(arguments.strip().split("\\s+", -1)))
        .toList();
  }

  URI rpcUrl() {
    return URI.create("http://" + LocalChain.LOOPBACK + rpcPort);
  }
}
