package dev.mallard.testnet.demo;

import dev.mallard.evm.validator.EpochOutlook;
import dev.mallard.testnet.epochs.EpochChange;
import dev.mallard.testnet.epochs.EpochRecords;
import dev.mallard.testnet.epochs.ValidatorClient;
import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkState.Node;
import dev.mallard.testnet.localnet.NetworkState.Side;
import dev.mallard.testnet.localnet.Progress;
import dev.mallard.testnet.localnet.StartFailedException;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Changes who validates one chain of a running network. Each new key gets a node of its own; nodes
 * of who has left run on.
 */
final class ValidatorRotation implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Between two looks at all validators, which are many questions. */
  private static final Duration LOOK = Duration.ofSeconds(1);

  private final LocalNetwork network;
  private final int side;
  private final Progress progress;
  private final ValidatorClient desk;
  private final List<String> impossible = new ArrayList<>();

  ValidatorRotation(LocalNetwork network, int side, Progress progress) {
    this.network = network;
    this.side = side;
    this.progress = progress;
    this.desk = new ValidatorClient(network.folder(), side());
  }

  private Side side() {
    return network.state().sides().get(side);
  }

  private void tell(String what) {
    progress.onStep("chain " + side().chainId() + ": " + what);
  }

  /** One validator joins with a node of its own, another leaves and is paid back. */
  void joinAndLeave() throws IOException, StartFailedException {
    Side before = side();
    List<BigInteger> stakes = before.stakes();
    BigInteger count = BigInteger.valueOf(stakes.size());
    BigInteger usual =
        stakes.stream().reduce(count, BigInteger::add).subtract(BigInteger.ONE).divide(count);
    if (before.chainNodes().getFirst().home().isPresent()) {
      network.addChainNode(side);
    }
    Node newcomer = start(usual);
    OptionalInt leaver = Victims.choose(stakes);
    if (leaver.isPresent()) {
      tell(name(before, leaver.getAsInt()) + " leaves, " + newcomer.process().name() + " joins");
      desk.leave(before.nodes().get(leaver.getAsInt()));
      desk.endEpoch();
    } else {
      tell(newcomer.process().name() + " joins");
      impossible.add("nobody can leave chain " + before.chainId() + ": all are needed");
    }
    desk.fund(newcomer);
    desk.join(newcomer, usual);
    awaitEpoch();
    if (leaver.isPresent()) {
      Node left = before.nodes().get(leaver.getAsInt());
      await(left.process().name() + " is free to go", () -> desk.payBack(left));
    }
  }

  /** One validator changes its key, and half of the stake goes to others. */
  void rekeyAndHandOver() throws IOException, StartFailedException {
    Side before = side();
    List<BigInteger> stakes = before.stakes();
    Handover handover = Handover.of(stakes);
    Node old = before.nodes().get(handover.newKey());
    Node next = start(new BigInteger(old.stake()));
    tell(old.process().name() + " changes its key; that of " + next.process().name() + " follows");
    desk.fund(next);
    desk.replaceKey(old, next);
    desk.endEpoch();
    await(next.process().name() + " runs", () -> network.api(next).isLive());
    if (handover.leaving().isEmpty()) {
      impossible.add(
          "half of chain " + before.chainId() + "'s stake cannot leave: fewer than two would stay");
    } else {
      tell("half of the stake changes hands");
      for (int leaving : handover.leaving()) {
        desk.leave(before.nodes().get(leaving));
      }
      BigInteger more = handover.more(stakes);
      desk.add(next, more);
      for (int index = 0; index < stakes.size(); index++) {
        if (index != handover.newKey() && !handover.leaving().contains(index)) {
          desk.add(before.nodes().get(index), more);
        }
      }
    }
    awaitEpoch();
  }

  private static String name(Side side, int index) {
    return side.nodes().get(index).process().name();
  }

  private Node start(BigInteger stake) throws IOException, StartFailedException {
    Node node = network.addNode(side, stake);
    network.restartNode(side, node.index());
    return node;
  }

  /** Until an epoch has begun with all that was changed. */
  private void awaitEpoch() throws IOException {
    await(
        "an epoch begins with the new validators",
        () -> {
          EpochOutlook outlook = desk.outlook();
          if (outlook.members().stream().allMatch(ValidatorRotation::isInForce)) {
            return true;
          }
          if (outlook.members().stream().allMatch(member -> counts(member, outlook))) {
            desk.endEpoch();
          }
          return false;
        });
  }

  private static boolean isInForce(EpochOutlook.Member member) {
    return member.stake().equals(member.isListed() ? member.bonded() : BigInteger.ZERO);
  }

  /** Whether the next epoch has it with all its stake. */
  private static boolean counts(EpochOutlook.Member member, EpochOutlook outlook) {
    return !member.isListed() || (member.isAwake() && !member.countsFrom().isAfter(outlook.now()));
  }

  @FunctionalInterface
  private interface Condition {
    boolean holds() throws IOException;
  }

  private void await(String what, Condition condition) throws IOException {
    List<String> trouble = new ArrayList<>();
    boolean held =
        Await.until(
            PATIENCE,
            LOOK,
            () -> {
              trouble.clear();
              try {
                return network.isClosed() || condition.holds();
              } catch (IOException away) {
                trouble.add(String.valueOf(away.getMessage()));
                return false;
              }
            });
    if (!held) {
      throw new IOException(
          "not in " + PATIENCE.toSeconds() + " s: " + what + String.join("", trouble));
    }
    tell(what);
  }

  /** Every epoch but the first, once all other chains have taken it up. */
  List<EpochChange> epochs() throws IOException {
    List<EpochChange> epochs = new ArrayList<>();
    try (EpochRecords records = new EpochRecords(side(), network.state().others(side()))) {
      long newest = records.newest();
      await("all other chains know who validates", () -> records.behind(newest).isEmpty());
      for (long epoch = 2; epoch <= newest; epoch++) {
        epochs.add(records.read(epoch));
      }
    }
    return epochs;
  }

  /** What the stakes didn't allow. */
  List<String> impossible() {
    return impossible;
  }

  @Override
  public void close() {
    desk.close();
  }
}
