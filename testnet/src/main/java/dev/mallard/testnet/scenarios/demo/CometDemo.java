package dev.mallard.testnet.scenarios.demo;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.chain.CometChain;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.fault.Victims;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import dev.mallard.testnet.scenarios.demo.workload.ChainUser;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A demo that exchanges messages and receipts in both directions between a CometBFT chain without
 * contracts and an EVM chain.
 */
public final class CometDemo {
  private static final int MESSAGES = 10;
  private static final long GAS_LIMIT = 50_000;

  private final LocalNetwork network;
  private final ProgressView view;
  private final Side comet;
  private final Side evm;
  private final ChainUser user;
  private final String recorder;
  private final ChainNode client;
  private final List<String> sent = new ArrayList<>();
  private final Scorecard report = new Scorecard();

  private CometDemo(LocalNetwork network, ProgressView view, ChainUser user) throws IOException {
    this.network = network;
    this.view = view;
    this.user = user;
    this.evm = user.side();
    this.comet = network.state().others(evm).getFirst();
    this.recorder = user.deployRecorder();
    this.client = comet.chainNodeOf(Victims.spared(comet.stakes()));
  }

  /** Runs the demo on a network of one CometBFT chain and one EVM chain, in either order. */
  public static Report play(LocalNetwork network, ProgressView view) throws IOException {
    Side evm = network.state().others(network.state().ledgers().getFirst()).getFirst();
    try (ChainUser user = new ChainUser(evm)) {
      return new CometDemo(network, view, user).run();
    }
  }

  private Report run() throws IOException {
    view.onStep("sending a message without a gas limit, which no contract can execute");
    CometChain.run(client, "send", "no gas", "--chain=" + evm.chainId(), "--recipient=" + recorder);
    exchange("without faults");
    view.onStep(
        "the validators of chain "
            + comet.chainId()
            + " vote to raise one validator's voting power");
    int raised = Victims.spared(comet.stakes());
    CometChain.vote(
        comet,
        "power",
        CometChain.home(client).resolve("member.json").toString(),
        comet.stakes().get(raised).add(BigInteger.ONE).toString());
    for (Side side : List.of(comet, evm)) {
      for (int victim : Victims.choose(side.stakes()).stream().toArray()) {
        view.onStep("kill -9: validator " + victim + " of chain " + side.chainId());
        int sideIndex = network.state().sides().indexOf(side);
        network.killNode(sideIndex, victim);
        if (side.equals(comet)) {
          network.killChainNode(sideIndex, victim);
        }
      }
    }
    exchange("with the new validator set");
    network.await("the new set's confirmation", () -> link("confirmed") > link("firstEpoch"));
    check();
    return report;
  }

  private void exchange(String when) throws IOException {
    view.onStep(MESSAGES + " messages each way, " + when);
    long begin = System.nanoTime();
    List<String> texts = IntStream.range(0, MESSAGES).mapToObj(i -> when + " " + i).toList();
    Stream<String> send =
        Stream.of(
            "send",
            "--chain=" + evm.chainId(),
            "--recipient=" + recorder,
            "--gas-limit=" + GAS_LIMIT);
    CometChain.run(client, Stream.concat(send, texts.stream()).toArray(String[]::new));
    String last = "";
    for (String text : texts) {
      byte[] payload = text.getBytes(StandardCharsets.UTF_8);
      last = user.sendMessage(comet.chainId(), user.wallet().address(), GAS_LIMIT, payload);
    }
    user.chain().awaitReceipt(last);
    sent.addAll(texts);
    network.await(
        "all receipts",
        () -> link("reported") == link("messages") && user.hasAllReceipts(comet.chainId()));
    report.figure(
        "time until all receipts returned, " + when, (System.nanoTime() - begin) / 1e9, "s");
  }

  private void check() throws IOException {
    List<String> onEvm =
        user.recorded(recorder, 0).stream().map(log -> text(log.getData())).toList();
    report.checkSame("CometBFT to EVM", sent, onEvm);
    List<String> onComet = new ArrayList<>();
    for (var log : user.chain().logs(evm.deployed().outbox(), Outbox.SENT_EVENT, 0)) {
      var entry = Outbox.getSentEventFromLog(log);
      if (entry.flags.intValue() == OutboxEntry.RECEIPT) {
        onComet.add(text(get("in", "/" + entry.index).required("payload").stringValue()));
      }
    }
    report.checkSame("EVM to CometBFT", sent, onComet);
    List<Bytes> toComet = new ArrayList<>();
    for (long delivery = link("deliveries"); delivery > 0; delivery--) {
      for (JsonNode receipt : get("delivery", "/" + delivery).path("receipts")) {
        toComet.add(Bytes.fromHexString(receipt.required("outcomes").stringValue()));
      }
    }
    checkReceipts("CometBFT", toComet, 1);
    checkReceipts(
        "the EVM chain",
        user.inboxLogs(Inbox.RECEIPTRECEIVED_EVENT).stream()
            .map(log -> Bytes.wrap(Inbox.getReceiptReceivedEventFromLog(log).outcomes))
            .toList(),
        0);
    long epoch = user.trustedEpoch();
    report.check(
        "a change of voting power starts a new epoch",
        epoch == 2,
        "the Inbox trusts epoch " + epoch);
  }

  /**
   * Checks that the receipts report all messages as executed, and exactly the expected number of
   * failures. Receipts also cover entries that are not messages, such as validator set updates, so
   * they may report more executions than there were messages.
   */
  private void checkReceipts(String where, List<Bytes> receipts, int failures) {
    Bytes codes = Bytes.concatenate(receipts);
    long executed =
        IntStream.range(0, codes.size())
            .filter(i -> codes.get(i) == Outcome.EXECUTED.code())
            .count();
    report.check(
        "receipts on " + where + " report every outcome",
        executed >= sent.size() && codes.size() - executed == failures,
        executed + " entries executed, " + (codes.size() - executed) + " failed");
  }

  private long link(String field) throws IOException {
    return get("link", "").required(field).longValue();
  }

  /**
   * Returns the JSON value that the CometBFT application stores under {@code kind/<EVM chain
   * id><suffix>}.
   */
  private JsonNode get(String kind, String suffix) throws IOException {
    return JsonMapper.shared()
        .readTree(CometChain.run(client, "get", kind + "/" + evm.chainId() + suffix));
  }

  private static String text(String hex) {
    return new String(Bytes.fromHexString(hex).toArrayUnsafe(), StandardCharsets.UTF_8);
  }
}
