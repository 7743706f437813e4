package dev.mallard.testnet.epochs;

import dev.mallard.evm.validator.EpochOutlook;
import dev.mallard.evm.validator.EpochOutlook.Member;
import dev.mallard.testnet.localnet.NetworkFolder;
import dev.mallard.testnet.localnet.NetworkState.Node;
import dev.mallard.testnet.localnet.NetworkState.Side;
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
   * A leaving validator needs at least 1/20 of the total stake; a smaller change does not end the
   * epoch early.
   */
  private static final BigInteger PARTS_MAX = BigInteger.valueOf(20);

  /**
   * A leaving validator needs less than 1/3 of the total stake; otherwise the epoch does not end
   * until other stake joins.
   */
  private static final BigInteger PARTS_MIN = BigInteger.valueOf(3);

  private final Side side;
  private final ValidatorClient desk;
  private final EpochRecords records;
  private final Consumer<String> tell;
  private long told;
  private int turn;

  ChainChurn(NetworkFolder folder, Side side, List<Side> others, Consumer<String> tell)
      throws IOException {
    this.side = side;
    this.desk = new ValidatorClient(folder, side);
    this.records = new EpochRecords(side, others);
    this.tell = tell;
    this.told = records.newest();
  }

  /**
   * Makes the next change to the validator set. Changes nothing while an exited validator's bond is
   * still unbonding.
   */
  void change() throws IOException {
    if (told < records.newest() && !records.behind(told + 1).isEmpty()) {
      String epoch = "chain " + side.chainId() + ", epoch " + (told + 1);
      tell.accept(epoch + ": not yet adopted by " + records.behind(told + 1));
    }
    EpochOutlook outlook = desk.outlook();
    for (Node node : side.nodes()) {
      Optional<Member> member = ValidatorClient.member(outlook, node);
      if (member.filter(Member::isListed).isEmpty()) {
        BigInteger before = desk.units(member.map(Member::bonded).orElse(BigInteger.ZERO));
        if (desk.payBack(node)) {
          desk.join(node, other(node, before));
        }
        return;
      }
    }
    for (int tried = 0; tried < side.nodes().size(); tried++) {
      Node node = side.nodes().get(turn++ % side.nodes().size());
      BigInteger stake = ValidatorClient.member(outlook, node).orElseThrow().stake();
      if (stake.multiply(PARTS_MIN).compareTo(outlook.total()) < 0
          && stake.multiply(PARTS_MAX).compareTo(outlook.total()) >= 0) {
        desk.leave(node);
        return;
      }
    }
    Node node = side.nodes().get(turn++ % side.nodes().size());
    desk.add(node, third(node).max(BigInteger.ONE));
  }

  /**
   * Returns the stake with which a validator rejoins: 1/3 below its initial stake if it had more
   * than that before, otherwise 1/3 above.
   */
  private static BigInteger other(Node node, BigInteger before) {
    BigInteger usual = new BigInteger(node.stake());
    return before.compareTo(usual) > 0 ? usual.subtract(third(node)) : usual.add(third(node));
  }

  private static BigInteger third(Node node) {
    return new BigInteger(node.stake()).divide(BigInteger.valueOf(3));
  }

  /**
   * Ends the epoch if the registry allows it, and reports each new epoch that all other chains have
   * adopted.
   */
  void look() throws IOException {
    desk.endEpoch();
    while (told < records.newest() && records.behind(told + 1).isEmpty()) {
      tell.accept(records.read(told + 1).line());
      told++;
    }
  }

  @Override
  public void close() {
    desk.close();
    records.close();
  }
}
