package dev.mallard.testnet.demo;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.testnet.localnet.CometChain;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkPlan;
import dev.mallard.testnet.localnet.NetworkState.ChainNode;
import dev.mallard.testnet.localnet.NetworkState.Contracts;
import dev.mallard.testnet.localnet.NetworkState.Side;
import dev.mallard.testnet.localnet.StartFailedException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.tx.gas.DefaultGasProvider;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Messages and receipts both ways between CometBFT without contracts and an EVM chain. */
public final class CometDemo {
  private static final int MESSAGES = 10;
  private static final BigInteger GAS_LIMIT = BigInteger.valueOf(50_000);
  private static final BigInteger FEE_MAX = BigInteger.TEN.pow(17);

  /**
   * A recipient that logs the payload of {@code onMessageDelivered} under topic 0. Its code is
   * {@code calldatacopy(0, 164, n); log1(0, n, 0)}, where {@code n = calldataload(132)}.
   */
  private static final String RECORDER = "6c5f6084358060a45f375fa100005f52600d6013f3";

  private final LocalNetwork network;
  private final ProgressView view;
  private final Side comet;
  private final Side evm;
  private final Contracts contracts;
  private final ChainClient chain;
  private final Wallet user;
  private final String recorder;
  private final ChainNode client;
  private final List<String> sent = new ArrayList<>();
  private final Scorecard report = new Scorecard();

  private CometDemo(LocalNetwork network, ProgressView view, Side evm, ChainClient chain)
      throws IOException {
    this.network = network;
    this.view = view;
    this.comet = network.state().others(evm).getFirst();
    this.evm = evm;
    this.contracts = evm.contracts().orElseThrow();
    this.chain = chain;
    this.user = Wallet.open(chain, NetworkPlan.USER);
    this.recorder = chain.deploy(user, RECORDER, List.of());
    this.client = comet.chainNodeOf(Victims.spared(comet.stakes()));
  }

  /** Plays it on a network of the two, in either order. */
  public static Report play(LocalNetwork network, ProgressView view)
      throws IOException, StartFailedException {
    Side evm = network.state().others(network.state().ledgers().getFirst()).getFirst();
    try (ChainClient chain = ChainClient.open(evm.chainId(), evm.rpcUrl())) {
      return new CometDemo(network, view, evm, chain).run();
    }
  }

  private Report run() throws IOException, StartFailedException {
    view.onStep("a message without a gas limit, which no contract can execute");
    CometChain.run(client, "send", "no gas", "--chain=" + evm.chainId(), "--recipient=" + recorder);
    exchange("at first");
    view.onStep("the validators of chain " + comet.chainId() + " vote to raise one's power");
    int raised = Victims.spared(comet.stakes());
    CometChain.vote(
        comet,
        "power",
        CometChain.home(client).resolve("member.json").toString(),
        comet.stakes().get(raised).add(BigInteger.ONE).toString());
    for (Side side : List.of(comet, evm)) {
      for (int victim : Victims.choose(side.stakes()).stream().toArray()) {
        view.onStep("kill -9: validator " + victim + " of chain " + side.chainId());
        int place = network.state().sides().indexOf(side);
        network.killNode(place, victim);
        if (side.equals(comet)) {
          network.killChainNode(place, victim);
        }
      }
    }
    exchange("with other validators");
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
    Outbox outbox =
        Outbox.load(contracts.outbox(), chain.web3j(), chain.reader(), new DefaultGasProvider());
    BigInteger to = BigInteger.valueOf(comet.chainId());
    BigInteger flags = BigInteger.valueOf(OutboxEntry.RECEIPT);
    String last = "";
    for (String text : texts) {
      byte[] payload = text.getBytes(StandardCharsets.UTF_8);
      var call =
          outbox.send(to, user.address(), GAS_LIMIT, flags, BigInteger.ZERO, payload, FEE_MAX);
      last = chain.send(user, contracts.outbox(), FEE_MAX, call.encodeFunctionCall(), 500_000);
    }
    chain.awaitReceipt(last);
    sent.addAll(texts);
    String feesHeld = outbox.feesHeld(to).encodeFunctionCall();
    network.await(
        "all receipts",
        () ->
            link("reported") == link("messages")
                && Bytes.fromHexString(chain.call(contracts.outbox(), feesHeld)).isZero());
    report.figure("until all receipts are back, " + when, (System.nanoTime() - begin) / 1e9, "s");
  }

  private void check() throws IOException {
    List<String> onEvm =
        chain.logs(recorder, "0x" + "00".repeat(32), 0).stream()
            .map(log -> text(log.getData()))
            .toList();
    report.checkSame("CometBFT to EVM", sent, onEvm);
    List<String> onComet = new ArrayList<>();
    for (var log : chain.logs(contracts.outbox(), Outbox.SENT_EVENT, 0)) {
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
        chain.logs(contracts.inbox(), Inbox.RECEIPTRECEIVED_EVENT, 0).stream()
            .map(log -> Bytes.wrap(Inbox.getReceiptReceivedEventFromLog(log).outcomes))
            .toList(),
        0);
    var newest = chain.logs(contracts.inbox(), Inbox.TABLETAKENUP_EVENT, 0).getLast();
    long epoch = Inbox.getTableTakenUpEventFromLog(newest).epoch.longValue();
    report.check("a change of power is an epoch", epoch == 2, "the Inbox trusts epoch " + epoch);
  }

  /** Receipts also cover the system entries between messages. */
  private void checkReceipts(String where, List<Bytes> receipts, int failures) {
    Bytes codes = Bytes.concatenate(receipts);
    long executed =
        IntStream.range(0, codes.size())
            .filter(i -> codes.get(i) == Outcome.EXECUTED.code())
            .count();
    report.check(
        "receipts on " + where + " tell each outcome",
        executed >= sent.size() && codes.size() - executed == failures,
        executed + " entries executed, " + (codes.size() - executed) + " failed");
  }

  private long link(String field) throws IOException {
    return get("link", "").required(field).longValue();
  }

  /** A value that the application keeps about the EVM chain. */
  private JsonNode get(String kind, String suffix) throws IOException {
    return JsonMapper.shared()
        .readTree(CometChain.run(client, "get", kind + "/" + evm.chainId() + suffix));
  }

  private static String text(String hex) {
    return new String(Bytes.fromHexString(hex).toArrayUnsafe(), StandardCharsets.UTF_8);
  }
}
