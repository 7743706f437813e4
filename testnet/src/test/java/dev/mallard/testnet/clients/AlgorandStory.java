package dev.mallard.testnet.clients;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.config.SecretFile;
import dev.mallard.contracts.TestToken;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.repeat.Story;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.web3j.abi.datatypes.Utf8String;

/**
 * A scenario that runs every command that sends transactions on Algorand, each in a state in which
 * it has work to do.
 */
public final class AlgorandStory {
  private static final String FILES = " --chain ./algorand.toml --chain ./evm.toml";

  private final ManualBridge bridge;
  private final ManualTokens tokens;
  private final Story.Commands commands;
  private final AlgorandWallet wallet;
  private final String admin;
  private final String holder;

  private AlgorandStory(ManualBridge bridge, Story.Commands commands) throws IOException {
    this.bridge = bridge;
    this.commands = commands;
    this.tokens = new ManualTokens(bridge);
    this.wallet = tokens.fund(1);
    this.admin = bridge.asAdmin + FILES;
    this.holder = bridge.cli.keyOptions(1) + FILES;
  }

  public static void tell(Path folder, Interrupter interrupter, Story.Commands commands)
      throws Exception {
    try (DevAlgod algod = DevAlgod.start(Files.createDirectory(folder.resolve("algod")));
        DevChain anvil = DevChain.start(folder, AnvilSide.CHAIN.value(), 0, 2);
        ChainClient client = anvil.client) {
      interrupter.observe(new ObservedChain.Algorand(algod));
      AlgorandStory story =
          new AlgorandStory(new ManualBridge(algod, anvil, client, folder), commands);
      story.setUp(folder, algod, anvil);
      story.moveTokens();
      story.administer();
      story.leave(folder);
    }
  }

  private void setUp(Path folder, DevAlgod algod, DevChain anvil) throws Exception {
    String key = bridge.asAdmin;
    Path own = Files.createDirectory(folder.resolve("new"));
    SecretFile.write(own.resolve("token"), algod.token());
    String rpc = " --rpc " + algod.url() + " --rpc-token-file ./new/token";
    commands.run(
        "key send "
            + wallet.address()
            + " "
            + bridge.algorand.wallet(Accounts.key(2)).address()
            + " --amount 1"
            + rpc
            + key);
    commands.run("deploy --chain-id 7 --out ./new/a.toml" + rpc + key);
    bridge.cli.run("deploy --out ./new/b.toml --rpc " + anvil.rpcUrl() + key).succeeds();
    commands.run(Story.setup(own.resolve("a"), 10, "./new/a.toml", "./new/b.toml") + key);
    commands.run(Story.setup(own.resolve("leaver"), 12, "./new/a.toml", "./new/b.toml") + key);
    bridge
        .cli
        .run(Story.setup(own.resolve("b"), 11, "./new/b.toml", "./new/a.toml") + key)
        .succeeds();
    commands.run("validator join --config ./new/a/node.toml --bond 40 --fund 21" + key);
    commands.run(
        "connect ./new/b.toml ./new/a.toml --coin-value 10000 --limit 1000"
            + Choices.admit(10, 11, 12)
            + key);
  }

  private void leave(Path folder) throws Exception {
    String leaver = " --config ./new/leaver/node.toml" + bridge.asAdmin;
    commands.run("validator leave" + leaver);
    AlgorandChain chain =
        AlgorandChain.connect((AlgorandChainFile) Families.read(folder.resolve("new/a.toml")));
    AlgorandWallet stayer = chain.wallet(new UnrecordedKey(Accounts.key(10)));
    bridge.advanceTime(Duration.ofDays(8));
    Unrecorded.run(
        stayer.group(
            chain.apps(),
            List.of(chain.apps().registry().awake(stayer.signer(), Accounts.key(10).address()))));
    Unrecorded.run(
        stayer.group(chain.apps(), chain.apps().registry().endEpoch(stayer.signer(), 1)));
    bridge.advanceTime(Duration.ofDays(90));
    commands.run("validator withdraw" + leaver);
  }

  private void moveTokens() throws Exception {
    commands.run("token opt-in " + tokens.wrappedEther + holder);
    commands.run("transfer --from 4160 --amount 30" + holder);
    commands.run(
        "token limit "
            + tokens.wrappedEther
            + " --to 4160 --capacity 0.001 --per-day 0.001"
            + admin);
    MessageId cancelled = sendEther();
    MessageId delayed = sendEther();
    try (ManualNode node = new ManualNode(bridge, UnaryOperator.identity())) {
      commands.run("deliver " + delayed + node.option() + holder);
    }
    commands.run("council call TokenBridge.cancel " + cancelled + " --at 4160" + admin);
    tokens.limitOnAlgorand(ManualTokens.ETHER, false);
    commands.run("release " + delayed + " --at 4160" + holder);
    commands.run("claim " + keptRefund() + holder);
    commands.run("retry " + keptRefund() + holder);
  }

  private MessageId sendEther() throws IOException {
    return tokens.sendToAlgorand(1, BridgeAddress.ZERO, BigInteger.TEN.pow(18), wallet.address());
  }

  /**
   * Sends a transfer that fails on the EVM chain, and returns its ID. Algorand accepts the refund
   * but does not execute it in time, so the refund stays stored and unpaid.
   */
  private MessageId keptRefund() throws IOException {
    MessageId id = tokens.sendToEvm(wallet, 0, 1_000_000, bridge.evm.chain().file().bridge());
    bridge.deliverToEvm();
    for (var sent : bridge.evm.sent()) {
      if (sent.entry().index() > bridge.source().count()) {
        bridge.accept(sent.entry());
        bridge.passRounds(ManualBridge.WINDOW_ROUNDS);
        bridge.giveUp(sent.entry());
      }
    }
    return id;
  }

  private void administer() throws Exception {
    ChainClient evm = bridge.evm.chain().chain();
    String token =
        evm.deploy(
            Wallet.open(evm, 1),
            TestToken.BINARY,
            List.of(new Utf8String("Test"), new Utf8String("T")));
    commands.run("token add " + token + " --from 31337 --limit 100" + admin);
    commands.run("token arrival-gas 160000 --to 31337" + admin);
    commands.run("token slots 64" + admin);
    commands.run(
        "validator fees --claim --include-small --bridge-key "
            + Accounts.key(0).address().toHex()
            + holder);
    commands.run("pause --at 4160" + admin);
    commands.run("resume --at 4160 --accept no-evidence" + admin);
    bridge.advanceTime(Duration.ofHours(26));
    commands.run("price --set --from 4160 --wei-per-gas 8000000000000" + admin);
    commands.run("council call TokenBridge.prolongPause 31337 --at 4160" + admin);
    commands.run("council call Outbox.announceReplacement 31337 --at 4160" + admin);
    commands.run("role set guardian " + wallet.address() + admin);
    commands.run("role set admin --allow-unverified " + wallet.address() + admin);
  }
}
