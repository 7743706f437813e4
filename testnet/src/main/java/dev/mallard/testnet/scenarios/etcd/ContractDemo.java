package dev.mallard.testnet.scenarios.etcd;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.SharedKeys;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import dev.mallard.testnet.scenarios.demo.workload.ChainUser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Bool;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.generated.Uint64;

/**
 * A demo that connects a crash-tolerant etcd cluster to a Byzantine-tolerant EVM chain. Writes to
 * etcd become messages to a contract, and the contract's messages become writes to etcd.
 */
public final class ContractDemo {
  private static final int WRITES = 15;

  private final LocalNetwork network;
  private final ProgressView view;
  private final EtcdCluster cluster;
  private final ChainUser user;
  private final SharedKeys keys;
  private final List<History.Write> sentBack = new ArrayList<>();
  private final Scorecard report = new Scorecard();

  /** Deploys the {@code SharedKeys} contract. */
  private ContractDemo(LocalNetwork network, ProgressView view, EtcdCluster cluster, ChainUser user)
      throws IOException {
    this.network = network;
    this.view = view;
    this.cluster = cluster;
    this.user = user;
    Address outbox = new Address(user.side().deployed().outbox());
    String contract =
        user.chain()
            .deploy(user.wallet(), SharedKeys.BINARY, List.of(outbox, new Uint64(cluster.id())));
    this.keys = user.chain().load(SharedKeys::load, contract);
  }

  /** Runs the demo on a network of one etcd cluster and one EVM chain, in either order. */
  public static Report play(LocalNetwork network, ProgressView view) throws IOException {
    List<NetworkState.Side> sides = network.state().sides();
    int side = sides.indexOf(network.state().ledgers().getFirst());
    try (EtcdCluster cluster = new EtcdCluster(network, side);
        ChainUser user = new ChainUser(sides.get(1 - side))) {
      return new ContractDemo(network, view, cluster, user).run();
    }
  }

  private Report run() throws IOException {
    view.onCommand(
        "ledger publish " + cluster.id() + " --contract SharedKeys --out out/ --in in/",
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
    exchange("without faults");
    int lost = cluster.machines().getLast();
    String validator = "a validator of chain " + user.side().chainId();
    view.onStep("kill -9: member and node " + cluster.name(lost) + ", and " + validator);
    cluster.kill(lost);
    network.killNode(1 - cluster.side(), 0);
    view.onStep("a new member replaces it; a third party on chain sends a key too");
    String forged =
        FunctionEncoder.encodeConstructor(
            List.of(
                new DynamicBytes(bytes("forged")), new DynamicBytes(bytes("x")), new Bool(false)));
    String ledger = cluster.state().id().asAddress().toHex();
    user.sendMessage(cluster.id(), ledger, 10_000, Bytes.fromHexString(forged).toArray());
    network.replaceMember(cluster.side(), lost, cluster.machines().getFirst(), Protection.SIGNED);
    exchange("after the crashes");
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
      user.sendWithFee(keys, keys.put(bytes("order"), bytes(when + i), ChainUser.FEE_MAX));
      sentBack.add(
          History.Write.of(Key.of("order"), Bytes.wrap(bytes(when + i)), /* isDeleted= */ false));
    }
    network.await(
        "the contract's writes in etcd", () -> cluster.get("in/order").equals(when + WRITES));
    report.figure("lag from the contract to etcd, " + when, (System.nanoTime() - begin) / 1e9, "s");
  }

  private void checkReceipts() throws IOException {
    network.await("receipts for all fees", () -> user.hasAllReceipts(cluster.id()));
    long written =
        user.chain().logs(keys.getContractAddress(), SharedKeys.WRITTEN_EVENT, 0).stream()
            .filter(log ->
                SharedKeys.getWrittenEventFromLog(log).outcome.intValue()
                    == Outcome.EXECUTED.code())
            .count();
    report.check(
        "the contract gets a receipt for each write",
        written == sentBack.size(),
        written + " receipts");
    long failed =
        user.inboxLogs(Inbox.ANSWERRECEIVED_EVENT).stream()
            .filter(log ->
                Inbox.getAnswerReceivedEventFromLog(log).outcome.intValue()
                    == Outcome.FAILED.code())
            .count();
    report.check(
        "a third party can't write to the cluster",
        failed == 1 && cluster.get("in/forged").isEmpty(),
        failed + " message failed");
    long epoch = user.trustedEpoch();
    report.check(
        "a membership change starts a new epoch",
        epoch > 1 && epoch == cluster.ledgerClient().table().table().epoch().number(),
        "the Inbox trusts epoch " + epoch);
  }

  private List<History.Write> changes() throws IOException {
    return user.chain().logs(keys.getContractAddress(), SharedKeys.CHANGED_EVENT, 0).stream()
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
