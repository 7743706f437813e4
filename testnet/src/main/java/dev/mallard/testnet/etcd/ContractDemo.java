package dev.mallard.testnet.etcd;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.Protection;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.SharedKeys;
import dev.mallard.setup.ChainClient;
import dev.mallard.setup.ChainFile;
import dev.mallard.setup.Wallet;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.AnvilChain;
import dev.mallard.testnet.localnet.ChainFamily;
import dev.mallard.testnet.localnet.ChildProcess;
import dev.mallard.testnet.localnet.NetworkFolder;
import dev.mallard.testnet.localnet.NetworkPlan;
import dev.mallard.testnet.localnet.StartFailedException;
import dev.mallard.testnet.localnet.ValidatorKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Bool;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * An etcd cluster, whose members may crash, and an EVM chain, whose validators may lie: writes are
 * messages to a contract, and back.
 */
public final class ContractDemo {
  private static final RsmId CHAIN = ChainFamily.EVM.id(1);
  private static final BigInteger CLUSTER = BigInteger.valueOf(1_001);
  private static final int VALIDATORS = 4;
  private static final int WRITES = 15;
  private static final BigInteger FEE_MAX = BigInteger.TEN.pow(17);
  private static final long GAS = 500_000;

  private final EtcdNetwork network;
  private final EtcdCluster cluster;
  private final AnvilChain anvil;
  private final ChainClient chain;
  private final Path chainFile;
  private final Wallet user;
  private final Outbox outbox;
  private final SharedKeys keys;
  private final List<ChildProcess> validators = new ArrayList<>();
  private final List<History.Write> sentBack = new ArrayList<>();
  private final EtcdReport report = new EtcdReport();

  /** Starts both and their nodes, and connects them. */
  public ContractDemo(EtcdNetwork network) throws IOException, StartFailedException {
    this.network = network;
    this.cluster = new EtcdCluster(network, CLUSTER.longValue());
    NetworkFolder folder = network.folder();
    network.say("starting chain " + CHAIN + ", and deploying the contracts");
    this.anvil =
        AnvilChain.start(
            CHAIN,
            network.ports(1),
            1,
            2,
            folder.chains(),
            folder.log("chain-" + CHAIN),
            network::own);
    this.chain = ChainClient.open(CHAIN.value(), anvil.rpcUrl().toString());
    network.atEnd(chain::close);
    this.chainFile = folder.chainFile(CHAIN.value());
    new ValidatorKeys(BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(0)))
        .save(folder.chains(), new SecureRandom());
    asAdmin("deploy", "--rpc", anvil.rpcUrl(), "--out", chainFile);
    this.user = Wallet.open(chain, NetworkPlan.USER);
    this.outbox =
        Outbox.load(
            ChainFile.read(chainFile).outbox().toHex(),
            chain.web3j(),
            chain.reader(),
            new DefaultGasProvider());
    String contract =
        chain.deploy(
            user,
            SharedKeys.BINARY,
            List.of(new Address(outbox.getContractAddress()), new Uint64(CLUSTER)));
    this.keys = SharedKeys.load(contract, chain.web3j(), chain.reader(), new DefaultGasProvider());
    connect();
  }

  private void connect() throws IOException, StartFailedException {
    cluster.startNodes(chainFile.toString(), Protection.SIGNED);
    Path clusterFile = cluster.describe();
    network.say(VALIDATORS + " validators join chain " + CHAIN + ", and the two are connected");
    List<String> names =
        IntStream.range(0, VALIDATORS).mapToObj(i -> "node-" + CHAIN + "-" + i).toList();
    for (String name : names) {
      Path node = Files.createDirectories(network.folder().node(name));
      int port = network.ports(2);
      ValidatorKeys.generate(new SecureRandom()).save(node, new SecureRandom());
      EtcdNetwork.mallard(
          "init",
          "--chain",
          chainFile,
          "--remote",
          clusterFile,
          "--endpoint=127.0.0.1:" + port,
          "--listen-host=127.0.0.1",
          "--api-port",
          port + 1,
          "--dir",
          node);
      anvil.fund(List.of(ValidatorKeys.load(node).address()));
      asAdmin("validator", "join", "--config", node.resolve("node.toml"), "--bond=25");
    }
    anvil.startClock();
    asAdmin("connect", chainFile, clusterFile);
    EtcdNetwork.mallard("ledger", "connect", cluster.ledger(), chainFile);
    for (String name : names) {
      validators.add(network.startNode(name));
    }
    network.show(
        "ledger publish " + CLUSTER + " --contract SharedKeys --out out/ --in in/",
        EtcdNetwork.mallard(
            "ledger",
            "publish",
            cluster.ledger(),
            "--contract",
            keys.getContractAddress(),
            "--out=out/",
            "--in=in/"));
  }

  private void asAdmin(Object... command) throws IOException {
    Path admin = network.folder().chains();
    EtcdNetwork.mallard(
        Stream.concat(
                Stream.of(command),
                Stream.of(
                    "--yes",
                    "--key",
                    admin.resolve("bridge-key.json"),
                    "--password-file",
                    admin.resolve("bridge-key.password")))
            .toArray());
  }

  /** Plays it. */
  public EtcdReport run() throws IOException, StartFailedException {
    cluster.put("out/first", "hello");
    network.await("the first key on chain", () -> changes().size() == 1);
    exchange("in calm");
    EtcdCluster.Machine lost = cluster.machines().getLast();
    network.say(
        "kill -9: member and node "
            + lost.name()
            + ", and validator "
            + validators.getLast().name());
    lost.kill();
    validators.getLast().killNow();
    network.say("a new member replaces it; a third party on chain sends a key too");
    byte[] forged =
        Bytes.fromHexString(
                FunctionEncoder.encodeConstructor(
                    List.of(
                        new DynamicBytes(bytes("forged")),
                        new DynamicBytes(bytes("x")),
                        new Bool(false))))
            .toArray();
    String call =
        outbox
            .send(
                CLUSTER,
                new RsmId(cluster.id()).asAddress().toHex(),
                BigInteger.valueOf(10_000),
                BigInteger.valueOf(OutboxEntry.RECEIPT),
                BigInteger.ZERO,
                forged,
                FEE_MAX)
            .encodeFunctionCall();
    chain.send(user, outbox.getContractAddress(), FEE_MAX, call, GAS);
    cluster.replace(lost);
    exchange("after the deaths");
    report.checkSame("etcd to chain", History.of(cluster, "out/", 1).writes(), changes());
    report.checkSame("chain to etcd", sentBack, History.of(cluster, "in/", 1).writes());
    checkReceipts();
    return report;
  }

  private void exchange(String when) throws IOException {
    network.say(WRITES + " writes each way, " + when);
    int expected = changes().size() + WRITES + 1;
    long begin = System.nanoTime();
    for (int i = 0; i < WRITES; i++) {
      cluster.put("out/price-" + i % 4, when + " " + i);
    }
    cluster.client().commit(new Transaction().delete(KeyRange.of(Key.of("out/price-0"))));
    network.await("the writes on chain", () -> changes().size() >= expected);
    report.figure("lag from etcd to the contract, " + when, (System.nanoTime() - begin) / 1e9, "s");
    begin = System.nanoTime();
    for (int i = 1; i <= WRITES; i++) {
      chain.send(
          user,
          keys.getContractAddress(),
          FEE_MAX,
          keys.put(bytes("order"), bytes(when + i), FEE_MAX).encodeFunctionCall(),
          GAS);
      sentBack.add(
          History.Write.of(Key.of("order"), Bytes.wrap(bytes(when + i)), /* isDeleted= */ false));
    }
    network.await(
        "the contract's writes in etcd", () -> cluster.get("in/order").equals(when + WRITES));
    report.figure("lag from the contract to etcd, " + when, (System.nanoTime() - begin) / 1e9, "s");
  }

  private void checkReceipts() throws IOException {
    network.await(
        "receipts for all fees",
        () ->
            Bytes.fromHexString(
                    chain.call(
                        outbox.getContractAddress(), outbox.feesHeld(CLUSTER).encodeFunctionCall()))
                .isZero());
    String inbox = ChainFile.read(chainFile).inbox().toHex();
    long written =
        chain.logs(keys.getContractAddress(), SharedKeys.WRITTEN_EVENT, 0).stream()
            .filter(log ->
                SharedKeys.getWrittenEventFromLog(log).outcome.intValue()
                    == Outcome.EXECUTED.code())
            .count();
    report.check(
        "the contract hears of each write", written == sentBack.size(), written + " receipts");
    long failed =
        chain.logs(inbox, Inbox.ANSWERRECEIVED_EVENT, 0).stream()
            .filter(log ->
                Inbox.getAnswerReceivedEventFromLog(log).outcome.intValue()
                    == Outcome.FAILED.code())
            .count();
    report.check(
        "a third party can't write to the cluster",
        failed == 1 && cluster.get("in/forged").isEmpty(),
        failed + " message failed");
    long epoch =
        Inbox.getTableTakenUpEventFromLog(chain.logs(inbox, Inbox.TABLETAKENUP_EVENT, 0).getLast())
            .epoch
            .longValue();
    report.check(
        "a change of members is an epoch",
        epoch > 1 && epoch == cluster.ask(desk -> desk.table().table().epoch().number()),
        "the Inbox trusts epoch " + epoch);
  }

  private List<History.Write> changes() throws IOException {
    return chain.logs(keys.getContractAddress(), SharedKeys.CHANGED_EVENT, 0).stream()
        .map(SharedKeys::getChangedEventFromLog)
        .map(event ->
            History.Write.of(
                Key.of(Bytes.wrap(event.key)), Bytes.wrap(event.value), event.isDeleted))
        .toList();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
