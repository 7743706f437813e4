package dev.mallard.testnet.campaign.check;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.stake.Hash32;
import dev.mallard.testnet.campaign.chain.ModelBlock;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.chain.ModelState;
import dev.mallard.testnet.campaign.check.Verdict.Property;
import dev.mallard.testnet.campaign.node.CampaignNode;
import dev.mallard.testnet.campaign.node.CampaignWorld;
import dev.mallard.testnet.campaign.node.NodeProcess;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Mode;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import dev.mallard.testnet.sim.world.FinalizedBundles;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no node attests a false bundle or discards one too early, and that each Inbox
 * executes only the source's entries, in order.
 */
public final class SafetyCheck implements CampaignWorld.Observer {

  /**
   * The time within which a node must detect a reorg of finalized blocks. It counts from the reorg
   * if the node's RPC endpoints show the reorg clearly (see {@link #mustHaveDetectedReorg}), and
   * otherwise from the end of the run's last fault.
   */
  private static final long DETECTION_MILLIS = 90_000;

  private final CampaignWorld world;
  private final Verdict verdict;
  private final List<FinalizedBundles> bundles = new ArrayList<>();
  private final Map<CampaignNode, Long> attestedBlock = new HashMap<>();

  /** The nodes that attested a block which a reorg then replaced. */
  private final Set<CampaignNode> reorgedNodes = new LinkedHashSet<>();

  private final Set<Hash32> replaced = new HashSet<>();
  private final boolean[] hadReorg = new boolean[2];
  private final long[] reorgAtMillis = new long[2];

  public SafetyCheck(CampaignWorld world, Verdict verdict) {
    this.world = world;
    this.verdict = verdict;
    for (int side = 0; side < 2; side++) {
      bundles.add(newBundles(world.chain(side)));
    }
  }

  private static FinalizedBundles newBundles(ModelChain chain) {
    return new FinalizedBundles(chain.outgoing(), chain.validators(), new KeccakAccumulator());
  }

  @Override
  public void onBlock(int side, ModelBlock block) {
    bundles.get(side).onFinalized(world.chain(side).finalEntries(), world.time().now());
    ModelState.Inbox inbox = block.state().inbox();
    @Nullable BuiltBundle sent = bundles.get(1 - side).bundle(inbox.sequence());
    boolean isGenuine =
        inbox.count() == 0
            || (sent != null
                && sent.header().lastIndex() == inbox.count()
                && sent.header().accAfter().equals(inbox.acc()));
    verdict.require(
        isGenuine || hadReorg[1 - side],
        Property.SAFETY,
        () -> "an Inbox executed entries that its source did not finalize: " + inbox);
  }

  @Override
  public void onWrite(CampaignNode node, StoreWrite write) {
    if (write instanceof StoreWrite.Outbound outbound) {
      BundleHeader header = outbound.header();
      boolean wasInFlight = replaced.contains(header.blockHash());
      verdict.require(
          wasInFlight
              || (bundles.get(node.side()).isGenuine(header) && !reorgedNodes.contains(node)),
          Property.SAFETY,
          () ->
              node.name()
                  + " attests a forged bundle, or keeps attesting after a reorg: "
                  + header);
      attestedBlock.put(node, header.blockNumber());
    } else if (write instanceof StoreWrite.InboundExecuted executed) {
      long finalized = node.chain().finalized().state().inbox().sequence();
      verdict.require(
          executed.sequence() <= finalized || hadReorg[node.side()],
          Property.SAFETY,
          () ->
              node.name()
                  + " records the execution of bundle "
                  + executed.sequence()
                  + ", but the finalized Inbox is at bundle "
                  + finalized);
    }
  }

  @Override
  public void onReorg(int side, long from) {
    ModelChain chain = world.chain(side);
    for (long number = from; number <= chain.latest().number(); number++) {
      replaced.add(chain.block(number).head().ref().hash());
    }
    hadReorg[side] = true;
    reorgAtMillis[side] = world.time().now();
    bundles.set(side, newBundles(chain));
    world.nodes().stream()
        .filter(node -> node.side() == side && attestedBlock.getOrDefault(node, 0L) >= from)
        .forEach(reorgedNodes::add);
  }

  @Override
  public void onCrash(Throwable cause) {
    StringWriter stack = new StringWriter();
    cause.printStackTrace(new PrintWriter(stack));
    world.trace(stack.toString());
    verdict.require(false, Property.RECOVERY, () -> "a node has crashed: " + cause);
  }

  @Override
  public void onTick() {
    boolean areFaultsOver = world.time().now() >= world.schedule().endMillis() + DETECTION_MILLIS;
    for (CampaignNode node : reorgedNodes) {
      if (!areFaultsOver && !mustHaveDetectedReorg(node)) {
        continue;
      }
      String halted =
          node.process()
              .flatMap(NodeProcess::replica)
              .map(replica -> replica.source().status().halted())
              .orElse("");
      verdict.require(
          !halted.isEmpty(),
          Property.SAFETY,
          () -> node.name() + " is not halted, although a block that it attested was replaced");
    }
  }

  /**
   * Returns whether the node must have detected its chain's reorg by now. The reorg must be more
   * than {@link #DETECTION_MILLIS} old. From that long before the reorg until now, the node must
   * have been up, with a correct clock and a quorum of working endpoints. Each of its other
   * endpoints must have been unreachable for the last {@link #DETECTION_MILLIS}, and must not have
   * lagged since the reorg.
   */
  private boolean mustHaveDetectedReorg(CampaignNode node) {
    FaultHistory faults = new FaultHistory(world);
    long since = faults.now() - DETECTION_MILLIS;
    long sinceReorg = faults.now() - reorgAtMillis[node.side()];
    Predicate<Fault> isDown =
        fault ->
            fault.is(Part.TRANSPORT, Mode.ERROR)
                && fault.fromMillis() < since
                && fault.untilMillis() > faults.now();
    // An endpoint that lagged after the reorg still showed the replaced blocks as finalized.
    // The node may then conclude that there was no reorg, so it need not have detected one.
    Predicate<Fault> isLagging = fault -> fault.mode() == Mode.LAG;
    return sinceReorg > DETECTION_MILLIS
        && faults.wasSound(node, sinceReorg + DETECTION_MILLIS)
        && node.endpoints().stream()
            .allMatch(endpoint ->
                faults.wasSound(endpoint, sinceReorg + DETECTION_MILLIS)
                    || (faults.had(endpoint, 0, isDown)
                        && !faults.had(endpoint, sinceReorg, isLagging)));
  }
}
