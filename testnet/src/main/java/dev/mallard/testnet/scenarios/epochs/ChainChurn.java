package dev.mallard.testnet.scenarios.epochs;

import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.EpochOutlook.Member;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps changing one chain's validator set. Validators leave in turn and rejoin with a different
 * stake; if none can leave, one adds stake. The next step is derived from the chain's state, so an
 * interrupted run can resume.
 */
final class ChainChurn implements AutoCloseable {
  /**
   * A validator is chosen to leave only if it has at least 1/20 of the total stake, because the
   * registry does not end an epoch early for a smaller change.
   */
  private static final BigInteger SMALLEST_SHARE_DIVISOR = BigInteger.valueOf(20);

  /**
   * A validator is chosen to leave only if it has less than 1/3 of the total stake. Otherwise the
   * registry would not end the epoch early, unless new stake joined.
   */
  private static final BigInteger LARGEST_SHARE_DIVISOR = BigInteger.valueOf(3);

  private final Side side;
  private final ChainValidators validators;
  private final EpochRecords records;
  private final Consumer<String> reporter;
  private long reportedEpoch;
  private int turn;

  ChainChurn(NetworkFolder folder, Side side, List<Side> others, Consumer<String> reporter)
      throws IOException {
    this.side = side;
    this.validators = ChainValidators.open(folder, side);
    this.records = new EpochRecords(side, others);
    this.reporter = reporter;
    this.reportedEpoch = records.newest();
  }

  /**
   * Makes the next change to the validator set. Changes nothing while an exited validator's bond is
   * still unbonding.
   */
  void change() throws IOException {
    if (reportedEpoch < records.newest() && !records.chainsBehind(reportedEpoch + 1).isEmpty()) {
      String epoch = "chain " + side.chainId() + ", epoch " + (reportedEpoch + 1);
      reporter.accept(epoch + ": not yet adopted by " + records.chainsBehind(reportedEpoch + 1));
    }
    EpochOutlook outlook = validators.outlook();
    for (Node node : side.nodes()) {
      Optional<Member> member = ChainValidators.member(outlook, node);
      if (member.filter(Member::isListed).isEmpty()) {
        BigInteger before = validators.units(member.map(Member::bonded).orElse(BigInteger.ZERO));
        if (validators.withdrawBond(node)) {
          validators.join(node, nextStake(node, before));
        }
        return;
      }
    }
    for (int tried = 0; tried < side.nodes().size(); tried++) {
      Node node = side.nodes().get(turn++ % side.nodes().size());
      BigInteger stake = ChainValidators.member(outlook, node).orElseThrow().stake();
      if (stake.multiply(LARGEST_SHARE_DIVISOR).compareTo(outlook.total()) < 0
          && stake.multiply(SMALLEST_SHARE_DIVISOR).compareTo(outlook.total()) >= 0) {
        validators.leave(node);
        return;
      }
    }
    Node node = side.nodes().get(turn++ % side.nodes().size());
    validators.add(node, third(node).max(BigInteger.ONE));
  }

  /**
   * Returns the stake with which a validator rejoins: 2/3 of its initial stake if its previous
   * bond, {@code before}, exceeds the initial stake, and otherwise 4/3 of the initial stake.
   */
  private static BigInteger nextStake(Node node, BigInteger before) {
    BigInteger initial = new BigInteger(node.stake());
    return before.compareTo(initial) > 0 ? initial.subtract(third(node)) : initial.add(third(node));
  }

  private static BigInteger third(Node node) {
    return new BigInteger(node.stake()).divide(BigInteger.valueOf(3));
  }

  /**
   * Ends the epoch if the registry allows it, and reports each new epoch whose validator set all
   * other chains' Inboxes have accepted.
   */
  void poll() throws IOException {
    validators.endEpoch();
    while (reportedEpoch < records.newest() && records.chainsBehind(reportedEpoch + 1).isEmpty()) {
      reporter.accept(records.read(reportedEpoch + 1).line());
      reportedEpoch++;
    }
  }

  @Override
  public void close() {
    validators.close();
    records.close();
  }
}
