package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.cli.setup.LedgerFile;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.chain.CometChain;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.utils.Numeric;

/**
 * Connects each ledger (an RSM without contracts) to the other chain of its network, with the
 * commands that operators use. The bridge nodes of an etcd ledger must already be running, because
 * they begin its first epoch.
 */
record LedgerSetup(LocalNetwork network) {
  void connect() throws IOException {
    NetworkState state = network.state();
    for (Side ledger : state.ledgers()) {
      if (ledger.isComet()) {
        connectComet(ledger, state.others(ledger).getFirst());
        return;
      }
      try (LedgerDesk client = ledger.openLedger(0)) {
        network.await("the first epoch of chain " + ledger.chainId(), client::hasEpoch);
      }
      Files.writeString(
          file(ledger), CommandResult.mallard("ledger", "describe", ledger.rpcUrl()).orThrow());
    }
    for (Side ledger : state.ledgers()) {
      for (Side other : state.others(ledger)) {
        if (other.hasContracts()) {
          register(ledger, other);
        }
        CommandResult.mallard("ledger", "connect", ledger.rpcUrl(), file(other)).orThrow();
      }
    }
  }

  /**
   * Connects a CometBFT chain to an EVM chain. The EVM chain's administrator registers the
   * application, and the application's validators then vote for the connection.
   */
  private void connectComet(Side comet, Side evm) throws IOException {
    Bytes update = Bytes.fromHexString(CometChain.run(comet.chainNodeOf(0), "table"));
    LedgerFile described =
        new LedgerFile(
            NamedTable.read(comet.id(), update).orElseThrow(),
            comet.nodes().stream().map(NetworkState.Node::endpoint).toList());
    Files.writeString(file(comet), described.toToml());
    register(comet, evm);
    CometChain.vote(comet, "connect", firstSet(evm, comet), "--chain=" + evm.chainId());
    long voted = CometChain.height(comet.chainNodeOf(0)).orElse(0);
    network.await(
        "a header that proves the vote",
        () ->
            comet.chainNodes().stream()
                .allMatch(node -> CometChain.height(node).orElse(0) > voted + 1));
  }

  /**
   * Returns, in hex, the validator set that certifies the first entries from one chain to another.
   */
  private static String firstSet(Side from, Side to) throws IOException {
    try (ChainClient chain = from.client()) {
      Outbox outbox = chain.load(Outbox::load, from.deployed().outbox());
      StakeRegistry registry = chain.load(StakeRegistry::load, from.deployed().registry());
      BigInteger epoch = callView(outbox.firstEpoch(BigInteger.valueOf(to.chainId())));
      return Numeric.toHexString(callView(registry.tableUpdate(epoch)));
    }
  }

  /**
   * Registers a ledger (a chain without contracts) as a remote chain in an EVM chain's contracts.
   * It sends from the first test account, which remains the EVM chain's administrator.
   */
  private void register(Side ledger, Side chain) throws IOException {
    AdminCommands.connect(network.folder(), List.of(file(chain)), file(ledger));
  }

  private Path file(Side side) {
    return side.hasContracts()
        ? network.folder().chainFile(side.chainId())
        : network.folder().chains().resolve(side.chainId() + ".toml");
  }
}
