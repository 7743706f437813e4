package dev.mallard.testnet.scenarios.demo.fault;

import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.scenarios.demo.evidence.ValidatorChange;
import dev.mallard.testnet.scenarios.epochs.ChainValidators;
import dev.mallard.testnet.scenarios.epochs.EpochChange;
import dev.mallard.testnet.scenarios.epochs.EpochRecords;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Changes the validator set of one chain in a running network. Each new key gets its own bridge
 * node, and the nodes of exited validators keep running.
 */
public final class ValidatorRotation {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * The interval between polls while waiting for a validator set change. It is long because reading
   * the state of all validators takes many RPC requests.
   */
  private static final Duration POLL = Duration.ofSeconds(1);

  private final LocalNetwork network;
  private final int side;
  private final Progress progress;
  private final ChainValidators validators;
  private final List<String> skipped = new ArrayList<>();

  private ValidatorRotation(LocalNetwork network, int side, Progress progress) throws IOException {
    this.network = network;
    this.side = side;
    this.progress = progress;
    this.validators = ChainValidators.open(network.folder(), side());
  }

  /**
   * Changes the validator sets of the first two chains concurrently. On the first, one validator
   * joins and another leaves. On the second, a key is replaced and at least half of the stake moves
   * to other validators. An exit or a move that the stakes do not allow is skipped.
   */
  public static ValidatorChange play(LocalNetwork network, Progress progress) throws IOException {
    List<ValidatorChange> both =
        Parallel.map(List.of(0, 1), side -> new ValidatorRotation(network, side, progress).run());
    return both.getFirst().plus(both.getLast());
  }

  private ValidatorChange run() {
    try (validators) {
      if (side == 0) {
        joinAndLeave();
      } else {
        rekeyAndHandOver();
      }
      return new ValidatorChange(epochs(), skipped, List.of());
    } catch (IOException failure) {
      String failed = "chain " + side().chainId() + ": " + failure.getMessage();
      return new ValidatorChange(List.of(), skipped, List.of(failed));
    }
  }

  private Side side() {
    return network.state().sides().get(side);
  }

  private void logStep(String description) {
    progress.onStep("chain " + side().chainId() + ": " + description);
  }

  /**
   * Adds a validator with its own node, removes another if the stakes allow it, and withdraws the
   * exited validator's bond.
   */
  private void joinAndLeave() throws IOException {
    Side before = side();
    List<BigInteger> stakes = before.stakes();
    BigInteger count = BigInteger.valueOf(stakes.size());
    BigInteger averageStake =
        stakes.stream().reduce(count, BigInteger::add).subtract(BigInteger.ONE).divide(count);
    if (before.usesChainValidators()) {
      network.addChainNode(side);
    }
    Node newcomer = start(averageStake);
    OptionalInt leaver = Victims.choose(stakes);
    if (leaver.isPresent()) {
      logStep(
          before.nodes().get(leaver.getAsInt()).name() + " leaves, " + newcomer.name() + " joins");
      validators.leave(before.nodes().get(leaver.getAsInt()));
      validators.endEpoch();
    } else {
      logStep(newcomer.name() + " joins");
      skipped.add(
          "no validator can leave chain "
              + before.chainId()
              + ": every stake exceeds the fault threshold u");
    }
    validators.fund(newcomer);
    validators.join(newcomer, averageStake);
    awaitEpoch();
    if (leaver.isPresent()) {
      Node left = before.nodes().get(leaver.getAsInt());
      await(left.name() + " has withdrawn its bond", () -> validators.withdrawBond(left));
    }
  }

  /**
   * Replaces one validator's key. Then validators with at least half of the stake leave and the
   * others add stake, unless fewer than two would remain.
   */
  private void rekeyAndHandOver() throws IOException {
    Side before = side();
    List<BigInteger> stakes = before.stakes();
    StakeHandover handover = StakeHandover.of(stakes);
    Node old = before.nodes().get(handover.rekeyedIndex());
    Node next = start(new BigInteger(old.stake()));
    logStep(old.name() + " rotates its key to that of " + next.name());
    validators.fund(next);
    validators.replaceKey(old, next);
    validators.endEpoch();
    await(next.name() + " is running", () -> network.api(next).isLive());
    if (before.isBesu()) {
      skipped.add("no stake can move on chain " + before.chainId() + ": QBFT has equal weights");
    } else if (handover.leaving().isEmpty()) {
      skipped.add(
          "half of chain "
              + before.chainId()
              + "'s stake cannot leave: fewer than two validators would remain");
    } else {
      logStep("half of the stake moves to other validators");
      for (int leaving : handover.leaving()) {
        validators.leave(before.nodes().get(leaving));
      }
      BigInteger addedStake = handover.addedStakeEach(stakes);
      validators.add(next, addedStake);
      for (int index = 0; index < stakes.size(); index++) {
        if (index != handover.rekeyedIndex() && !handover.leaving().contains(index)) {
          validators.add(before.nodes().get(index), addedStake);
        }
      }
    }
    awaitEpoch();
  }

  private Node start(BigInteger stake) throws IOException {
    Node node = network.addNode(side, stake);
    network.restartNode(side, node.index());
    return node;
  }

  /**
   * Waits until all pending joins, exits and stake changes have taken effect. It ends the current
   * epoch as soon as the next validator set would include all of them.
   */
  private void awaitEpoch() throws IOException {
    await(
        "an epoch begins with the new validators",
        () -> {
          EpochOutlook outlook = validators.outlook();
          if (outlook.members().stream().allMatch(ValidatorRotation::isInForce)) {
            return true;
          }
          if (outlook.members().stream().allMatch(member -> isReadyForNextEpoch(member, outlook))) {
            validators.endEpoch();
          }
          return false;
        });
  }

  private static boolean isInForce(EpochOutlook.Member member) {
    return member.stake().equals(member.isListed() ? member.bonded() : BigInteger.ZERO);
  }

  /**
   * Returns whether a validator's pending change would take effect if the epoch ended now. An exit
   * always would. A validator that joins or stays needs a recent heartbeat, and the waiting period
   * of its newly bonded stake must be over.
   */
  private static boolean isReadyForNextEpoch(EpochOutlook.Member member, EpochOutlook outlook) {
    return !member.isListed()
        || (member.hasRecentHeartbeat() && !member.countsFrom().isAfter(outlook.now()));
  }

  private void await(String description, Await.Condition condition) throws IOException {
    network.await("this step: " + description, network.scaled(TIMEOUT), POLL, condition);
    logStep(description);
  }

  /**
   * Waits until the Inboxes of all other chains trust the newest epoch's validator set, and returns
   * the records of every epoch but the first.
   */
  private List<EpochChange> epochs() throws IOException {
    List<EpochChange> epochs = new ArrayList<>();
    try (EpochRecords records = new EpochRecords(side(), network.state().others(side()))) {
      long newest = records.newest();
      await(
          "all other chains have adopted the new validator set",
          () -> records.chainsBehind(newest).isEmpty());
      for (long epoch = 2; epoch <= newest; epoch++) {
        epochs.add(records.read(epoch));
      }
    }
    return epochs;
  }
}
