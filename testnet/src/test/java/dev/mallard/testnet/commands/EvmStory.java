package dev.mallard.testnet.commands;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.ChainPair.ADMIN;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.TestToken;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.repeat.Story;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.web3j.abi.datatypes.Utf8String;

/**
 * A scenario that runs every command that sends transactions on EVM chains, each in a state in
 * which it has work to do.
 */
public final class EvmStory {
  private static final String RECIPIENT = "0x00000000000000000000000000000000000000ee";

  /** Code that returns the selector with which it was called. */
  private static final String ACCEPTING = "0x6004600060003760206000f3";

  private final ChainPair chains;
  private final Story.Commands commands;
  private final String admin;
  private final String holder;

  private EvmStory(ChainPair chains, Story.Commands commands) throws IOException {
    this.chains = chains;
    this.commands = commands;
    this.admin = Story.key(chains.folder, "admin", ADMIN);
    this.holder = Story.key(chains.folder, "user", HOLDER);
  }

  public static void tell(Path folder, Interrupter interrupter, Story.Commands commands)
      throws Exception {
    try (ChainPair chains = new ChainPair(folder, 0);
        TestBridge old = chains.newBridge(2);
        TestBridge bridge = chains.newBridge(2)) {
      for (DevChain chain : List.of(chains.a, chains.b)) {
        interrupter.observe(new ObservedChain.Evm(chain.rpcUrl(), chain.client));
      }
      EvmStory story = new EvmStory(chains, commands);
      story.setUp();
      story.moveTokens(old, bridge);
      story.sendMessages(bridge);
      story.delayPayouts(bridge);
      story.issue(bridge);
      story.sponsor(bridge);
      story.govern(bridge);
      story.recover(old);
    }
  }

  private void setUp() throws Exception {
    commands.run(
        "key send "
            + address(7)
            + " "
            + address(8)
            + " --amount 1 --rpc "
            + chains.a.rpcUrl()
            + admin);
    commands.run("deploy --out ./a.toml --rpc " + chains.a.rpcUrl() + admin);
    commands.run("deploy --out ./b.toml --rpc " + chains.b.rpcUrl() + admin);
    commands.run(Story.setup(chains.folder.resolve("a"), 10, "./a.toml", "./b.toml") + admin);
    commands.run(Story.setup(chains.folder.resolve("b"), 11, "./b.toml", "./a.toml") + admin);
    commands.run(Story.setup(chains.folder.resolve("leaver"), 12, "./a.toml", "./b.toml") + admin);
    commands.run("validator join --config ./a/node.toml --bond 40 --fund 21" + admin);
    commands.run("validator leave --config ./leaver/node.toml" + admin);
    commands.run("validator withdraw --config ./leaver/node.toml" + admin);
    commands.run(
        "connect ./a.toml ./b.toml --coin-value 1 --limit 1000 --wei-per-gas 2000000000 --hand-over"
            + Choices.admit(10, 11)
            + admin);
    Story.key(chains.folder, "next", 13);
    commands.run(
        "validator rotate-key --config ./b/node.toml --new-key ./next.json --fund 1" + admin);
  }

  private void moveTokens(TestBridge old, TestBridge bridge) throws Exception {
    ChainClient client = chains.a.client;
    String token =
        client.deploy(
            Wallet.open(client, ChainPair.OTHER),
            TestToken.BINARY,
            List.of(new Utf8String("Test"), new Utf8String("T")));
    TestToken contract = chains.a.token(token);
    chains.a.send(
        ChainPair.OTHER,
        contract,
        BigInteger.ZERO,
        contract.mint(address(HOLDER), Accounts.tokens(10)));
    old.registerToken(token);
    run(bridge, "token add " + token + " --from 71 --limit 100" + admin);
    run(bridge, "token limit " + token + " --from 71 --capacity 200 --per-day 200" + admin);
    run(bridge, "token arrival-gas 160000 --to 72" + admin);
    // Transfer the whole balance, so that a repeat of the command would fail the balance check if
    // it were treated as a new transfer.
    run(old, "transfer --amount 10 --deadline 86400 --token " + token + holder);
    run(old, "deliver " + old.a.lastMessageId(old.b) + " --node " + old.node().url() + holder);
    run(
        old,
        "migrate --token " + token + " " + String.join(" ", bridge.files("--successor")) + holder);
  }

  private void sendMessages(TestBridge bridge) throws Exception {
    commands.run("gateway deploy " + bridge.a.path + admin);
    commands.run("gateway deploy " + bridge.b.path + admin);
    commands.run("gateway link " + bridge.a.path + " " + bridge.b.path + " --seal" + admin);
    run(bridge, "gateway deposit --amount 1 --app " + address(HOLDER) + holder);
    run(bridge, "gateway withdraw --app " + address(HOLDER) + holder);
    Gateway gateway =
        chains.a.client.load(Gateway::load, bridge.a.file().gateway().orElseThrow().toHex());
    byte[] to =
        HexFormat.of()
            .parseHex("0001000001" + chains.b.id.toString(16) + "14" + RECIPIENT.substring(2));
    var unpaid =
        chains.a.send(
            HOLDER,
            gateway,
            BigInteger.ZERO,
            gateway.sendMessage(to, new byte[1], List.of(), BigInteger.ZERO));
    run(bridge, "gateway pay " + unpaid.getTransactionHash() + holder);
    String throughGateway = bridge.a.lastMessageId(bridge.b);
    chains.a.send(
        HOLDER,
        bridge.a.outbox(),
        Accounts.tokens(1),
        bridge
            .a
            .outbox()
            .send(
                chains.b.id,
                RECIPIENT,
                BigInteger.valueOf(50_000),
                BigInteger.valueOf(OutboxEntry.KEEP),
                BigInteger.ZERO,
                new byte[1],
                BigInteger.ZERO));
    String kept = bridge.a.lastMessageId(bridge.b);
    chains.b.rpc.order("anvil_setCode", RECIPIENT, "0x60006000fd");
    bridge.deliver(kept).succeeds();
    chains.b.rpc.order("anvil_setCode", RECIPIENT, ACCEPTING);
    run(bridge, "gateway retry " + throughGateway + holder);
    run(bridge, "retry " + kept + holder);
  }

  private void delayPayouts(TestBridge bridge) throws Exception {
    String cancelled = bridge.transfer("--amount 1");
    String delayed = bridge.transfer("--amount 2");
    run(bridge, "pause --at 72" + admin);
    bridge.deliverAsValidator(delayed).succeeds();
    run(bridge, "council call TokenBridge.cancel 1 --at 72" + admin);
    run(bridge, "resume --at 72 --accept no-evidence" + admin);
    run(bridge, "release 2 --at 72" + holder);
    bridge.deliver(bridge.b.lastMessageId(bridge.a)).succeeds();
    run(bridge, "claim " + cancelled + holder);
    run(
        bridge,
        "validator fees --claim --include-small --bridge-key "
            + ChainPair.VALIDATOR.address().toHex()
            + holder);
  }

  /**
   * Runs the commands of a token route's issuer. Another account deploys the route's contracts, as
   * is necessary if the issuer is a Safe.
   */
  private void issue(TestBridge bridge) throws Exception {
    String route = "--lock 71=native --reserve 72=50 --limit 1";
    run(bridge, "route deploy --issuer " + address(ADMIN) + " " + route + holder);
    run(bridge, "route deploy " + route + admin);
    run(bridge, "route limit --limit 2" + admin);
    run(bridge, "route arrival-gas 250000 --to 72" + admin);
    run(bridge, "route roles --guardian " + address(HOLDER) + admin);
    String waiting = bridge.sendByRoute(Accounts.tokens(3));
    bridge.deliver(waiting).succeeds();
    run(bridge, "route pause" + holder);
    run(bridge, "route cancel " + waiting + holder);
    run(bridge, "route resume --accept no-evidence" + admin);
    String lock = bridge.a.file().applications().routes().getFirst().toHex();
    run(bridge, "route replace " + lock + " --at 71 --abandon " + waiting + admin);
  }

  private void sponsor(TestBridge bridge) throws Exception {
    String sale = "--from 71 --to 72 --rate 2 --purchase-max 0.1 --daily-max 1 --fund 5";
    run(bridge, "gas-pool deploy --sponsor " + address(ADMIN) + " " + sale + holder);
    run(bridge, "gas-pool deploy " + sale + admin);
    run(bridge, "gas-pool rate --from 71 --to 72 --rate 3" + admin);
    run(bridge, "gas-pool caps --at 72 --with 71 --purchase-max 0.1 --daily-max 2" + admin);
    run(bridge, "gas-pool arrival-gas 250000 --to 72" + admin);
    run(bridge, "gas-pool fund --at 72 --amount 1" + admin);
    run(bridge, "gas-pool withdraw --at 72 --amount all" + admin);
    run(bridge, "gas-pool pause" + admin);
    run(bridge, "gas-pool resume --accept no-evidence" + admin);
    run(bridge, "gas-pool sponsor " + address(HOLDER) + " --at 71" + admin);
  }

  private void govern(TestBridge bridge) throws Exception {
    String limit = "TokenBridge.setLimit " + BridgedChain.NATIVE + " 72 5 5 --at 71";
    String validator = " --chain ./a.toml --chain ./b.toml --yes --key ./a/bridge-key.json";
    run(bridge, "council call " + limit + admin);
    commands.run("council propose " + limit + validator);
    advanceTime(Duration.ofHours(26));
    commands.run("council approve 1 --at 71" + validator);
    run(bridge, "price --set --from 71 --wei-per-gas 8000000000" + admin);
    commands.run("role set guardian " + address(HOLDER) + " --at 71 --contract Inbox" + validator);
    run(bridge, "role set admin " + address(HOLDER) + " --at 71" + admin);
  }

  private void recover(TestBridge bridge) throws Exception {
    BridgedChain source = bridge.a;
    BridgedChain destination = bridge.b;
    Forger forger = new Forger(source, destination, List.of(ChainPair.VALIDATOR));
    forger.deliver(List.of(forger.noOpMessage(2), forger.noOpMessage(3)), 2);
    run(bridge, "recover report --from 71 --accept reorg" + holder);
    run(bridge, "recover run --from 71" + admin);
    // The forgers deliver nothing more, so end the pause at once. The notice period for replacing
    // their validator set can then run before that set has expired.
    chains.b.send(destination.bridge(), destination.bridge().setPaused(source.id, false));
    BridgeKey successor = Accounts.key(4);
    // The StakeRegistry admits one wei of new stake a week here, and an epoch needs a total stake
    // of five wei.
    for (int bond = 1; bond <= 5; bond++) {
      source.join(source.admin(), successor, 701, BigInteger.valueOf(bond));
      advanceTime(Duration.ofDays(7));
    }
    source.send(successor, source.registry(), source.registry().awake());
    source.send(successor, source.registry(), source.registry().endEpoch());
    chains.a.localChain().makeFinal();
    run(bridge, "council call Inbox.reanchor 71 --at 72" + admin);
    run(bridge, "recover unwind --from 71" + holder);
  }

  private void advanceTime(Duration time) throws IOException {
    chains.a.advanceTime(time);
    chains.b.advanceTime(time);
  }

  private void run(TestBridge bridge, String line) throws Exception {
    commands.run(line + " " + String.join(" ", bridge.files("--chain")));
  }
}
