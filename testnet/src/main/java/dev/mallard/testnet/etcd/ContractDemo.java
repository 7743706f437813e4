package dev.mallard.testnet.etcd;

import dev.mallard.certify.Protection;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.SharedKeys;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.demo.ProgressView;
import dev.mallard.testnet.demo.Report;
import dev.mallard.testnet.demo.Scorecard;
import dev.mallard.testnet.localnet.CommandResult;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkPlan;
import dev.mallard.testnet.localnet.NetworkState;
import dev.mallard.testnet.localnet.StartFailedException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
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
  private static final int WRITES = 15;
  private static final BigInteger FEE_MAX = BigInteger.TEN.pow(17);
  private static final long GAS = 500_000;

  private final LocalNetwork network;
  private final ProgressView view;
  private final EtcdCluster cluster;
  private final BigInteger clusterId;
  private final ChainClient chain;
  private final ChainFile chainFile;
  private final Wallet user;
  private final Outbox outbox;
  private final SharedKeys keys;
  private final List<History.Write> sentBack = new ArrayList<>();
  private final Scorecard report = new Scorecard();

  /** Deploys the contract. */
  private ContractDemo(
      LocalNetwork network,
      ProgressView view,
      EtcdCluster cluster,
      ChainFile chainFile,
      ChainClient chain)
      throws IOException {
    this.network = network;
    this.view = view;
    this.cluster = cluster;
    this.clusterId = BigInteger.valueOf(cluster.id());
    this.chainFile = chainFile;
    this.chain = chain;
    this.user = Wallet.open(chain, NetworkPlan.USER);
    this.outbox =
        Outbox.load(
            chainFile.outbox().toHex(), chain.web3j(), chain.reader(), new DefaultGasProvider());
    String contract =
        chain.deploy(
            user,
            SharedKeys.BINARY,
            List.of(new Address(outbox.getContractAddress()), new Uint64(clusterId)));
    this.keys = SharedKeys.load(contract, chain.web3j(), chain.reader(), new DefaultGasProvider());
  }

  /** Plays it on a network of a cluster and a chain, in either order. */
  public static Report play(LocalNetwork network, ProgressView view)
      throws IOException, StartFailedException {
    List<NetworkState.Side> sides = network.state().sides();
    int side = sides.indexOf(network.state().ledgers().getFirst());
    ChainFile file = ChainFile.read(network.folder().chainFile(sides.get(1 - side).chainId()));
    try (EtcdCluster cluster = new EtcdCluster(network, side);
        ChainClient chain = ChainClient.connect(file)) {
      return new ContractDemo(network, view, cluster, file, chain).run();
    }
  }

  private Report run() throws IOException, StartFailedException {
    view.onCommand(
        "ledger publish " + clusterId + " --contract SharedKeys --out out/ --in in/",
        CommandResult.mallard(
                "ledger",
                "publish",
                cluster.ledger(),
                "--contract",
                keys.getContractAddress(),
                "--out=out/",
                "--in=in/")
            .orThrow());
    cluster.put("out/first", "hello");
    network.await("the first key on chain", () -> changes().size() == 1);
    exchange("in calm");
    int lost = cluster.machines().getLast();
    view.onStep(
        "kill -9: member and node "
            + cluster.name(lost)
            + ", and a validator of chain "
            + chainFile.id());
    cluster.kill(lost);
    network.killNode(1 - cluster.side(), 0);
    view.onStep("a new member replaces it; a third party on chain sends a key too");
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
                clusterId,
                new RsmId(cluster.id()).asAddress().toHex(),
                BigInteger.valueOf(10_000),
                BigInteger.valueOf(OutboxEntry.RECEIPT),
                BigInteger.ZERO,
                forged,
                FEE_MAX)
            .encodeFunctionCall();
    chain.send(user, outbox.getContractAddress(), FEE_MAX, call, GAS);
    network.replaceMember(cluster.side(), lost, cluster.machines().getFirst(), Protection.SIGNED);
    exchange("after the deaths");
    report.checkSame("etcd to chain", History.of(cluster, "out/", 1).writes(), changes());
    report.checkSame("chain to etcd", sentBack, History.of(cluster, "in/", 1).writes());
    checkReceipts();
    return report;
  }

  private void exchange(String when) throws IOException {
    view.onStep(WRITES + " writes each way, " + when);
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
                        outbox.getContractAddress(),
                        outbox.feesHeld(clusterId).encodeFunctionCall()))
                .isZero());
    String inbox = chainFile.inbox().toHex();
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
        epoch > 1 && epoch == cluster.desk().table().table().epoch().number(),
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
