package dev.mallard.app.cli.holder;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.Converters;
import dev.mallard.app.cli.JsonOption;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.app.cli.WritableChains;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard key send} command, which sends native tokens to other accounts on the same
 * chain.
 */
@Command(
    name = "send",
    description = "Send native tokens to other accounts on the same chain, for gas or a bond.",
    footer = {
      "",
      "Each ADDRESS gets the amount on each chain, and gets it again if you repeat the command.",
      "`mallard transfer` sends across the bridge."
    })
final class KeySendCommand extends BaseCommand {
  private static final long TRANSFER_GAS = 21_000;

  @Parameters(
      arity = "1..*",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description = "An externally owned account; `mallard key show` prints a keystore's address.")
  private List<BridgeAddress> recipients = List.of();

  @Option(
      names = "--amount",
      paramLabel = "N",
      required = true,
      description = "In whole native tokens, as in 1.5.")
  private String amount = "";

  @Option(
      names = "--chain",
      paramLabel = "FILE",
      description = "A chain file written by `mallard deploy`. Repeat for each chain.")
  private List<Path> files = List.of();

  @Option(
      names = "--rpc",
      paramLabel = "URL",
      converter = Converters.Url.class,
      description = "The JSON-RPC URL of a chain that has no chain file yet. Repeatable.")
  private List<URI> rpcs = List.of();

  @Mixin private JsonOption json = new JsonOption();
  @Mixin private TransactionOptions options = new TransactionOptions();

  private final List<Transfer> transfers = new ArrayList<>();

  record Report(String from, List<Transfer> transfers) {}

  record Transfer(long chain, String to, BigInteger amount, Optional<String> transaction) {}

  @Override
  public Integer call() throws IOException {
    BigInteger wei = units(amount, Amounts.NATIVE_DECIMALS);
    require(!files.isEmpty() || !rpcs.isEmpty(), "name the chain with --chain or --rpc");
    require(Set.copyOf(recipients).size() == recipients.size(), "an address is named twice");
    BridgeKey key = options.open();
    List<ChainClient> chains = new ArrayList<>();
    try {
      for (Path file : files) {
        chains.add(WritableChains.connect(ChainFile.read(file)));
      }
      for (URI rpc : rpcs) {
        chains.add(ChainClient.connect(rpc));
      }
      return send(chains, key, wei);
    } finally {
      chains.forEach(ChainClient::close);
    }
  }

  private int send(List<ChainClient> chains, BridgeKey key, BigInteger wei) throws IOException {

    Set<Long> ids = new HashSet<>();
    List<TransactionPlan> plans = new ArrayList<>();
    for (ChainClient chain : chains) {
      if (!ids.add(chain.chainId())) {
        throw new IOException("chain " + chain.chainId() + " is named twice");
      }
      Wallet payer = Wallet.open(chain, key);
      List<Step> steps = new ArrayList<>();
      for (BridgeAddress recipient : recipients) {
        steps.add(step(chain, payer, recipient, wei));
      }
      plans.add(new TransactionPlan(payer, wei.multiply(BigInteger.valueOf(steps.size())), steps));
    }

    TransactionOptions.Result end = options.execute(plans);
    json.print(new Report(Eip55.checksummed(key.address()), transfers));
    return end.exitCode();
  }

  /**
   * Returns the step that pays one recipient, and adds the transfer to the report. The step fills
   * in the transaction hash once the transaction is mined.
   */
  private Step step(ChainClient chain, Wallet payer, BridgeAddress recipient, BigInteger wei)
      throws IOException {
    String to = Eip55.checksummed(recipient);
    if (chain.isContract(recipient.toHex())) {
      throw new IOException(
          to
              + " is a contract on chain "
              + chain.chainId()
              + ", where the tokens may be lost: use a wallet for it");
    }
    int entry = transfers.size();
    transfers.add(new Transfer(chain.chainId(), to, wei, Optional.empty()));
    return new Step(
        "send " + Amounts.ofWei(wei) + " native tokens to " + to + " on chain " + chain.chainId(),
        TRANSFER_GAS,
        () -> false,
        () -> {
          String hash = chain.transfer(payer, recipient.toHex(), wei);
          transfers.set(entry, new Transfer(chain.chainId(), to, wei, Optional.of(hash)));
        });
  }
}
