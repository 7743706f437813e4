package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.BlockHistory;
import dev.mallard.chain.algorand.internal.algod.MissingUpgrade;
import dev.mallard.chain.algorand.internal.algod.NodeStatus;
import dev.mallard.chain.algorand.internal.algod.Simulation;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.LogicSignature;
import dev.mallard.chain.algorand.internal.transactions.Programs;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.operations.family.model.deploy.Assessment;
import dev.mallard.operations.family.model.deploy.Assessment.Setting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** Checks whether an Algorand network can be bridged. It needs no account, and sends nothing. */
public record NetworkProbe(AlgodEndpoint node) {
  /**
   * The size of each argument of the trial transaction. A call of the Inbox can have several
   * arguments of this size.
   */
  private static final int ARGUMENT_BYTES = 4_096;

  private static final int ARGUMENTS = 4;
  private static final Duration STALLED = Duration.ofMinutes(1);

  /** The bytecode of {@code pushint 1}. */
  private static final Bytes APPROVE = Bytes.of(0x81, 0x01);

  public Assessment run() throws IOException {
    NodeStatus status = node.algod().status();
    TransactionParams params = node.params();
    Optional<String> missing = missingFeature(params);
    BlockHistory history = node.inventory().history(status.lastRound());

    Map<String, Setting> profile = new LinkedHashMap<>();
    profile.put("network", setting(node.network(), "the genesis id"));
    profile.put(
        "genesis-hash", setting(node.genesisHash().toBase64String(), "identifies the network"));
    profile.put("consensus", setting(status.consensusVersion(), "reported by algod"));
    profile.put(
        "v42-features",
        setting(missing.isEmpty(), "simulated the largest program with 16 KiB of arguments"));
    profile.put("finality", setting("instant", "Algorand has no reorgs"));
    profile.put("min-fee", setting(params.minFee(), "microALGO for a transaction"));
    profile.put(
        "blocks-kept",
        setting(
            history.kept(),
            history.oldest() > 1
                ? "from round " + history.oldest()
                : "all so far; unless it is archival, algod keeps about 1,000"));

    List<String> problems = new ArrayList<>();
    if (status.isCatchingUp()) {
      problems.add("algod is still catching up: wait until it is in sync");
    }
    missing.ifPresent(reason ->
        problems.add(
            ("the network refuses the bridge's transactions (" + reason + ")")
                + ": it needs consensus v42 or later, which algod 5.0 has"));
    String client = node.release().map(release -> "algod " + release).orElse("");
    return new Assessment(
        ("Algorand network " + node.network())
            + (client.isEmpty() ? "" : " (" + client + ")")
            + (", at round " + status.lastRound()),
        Optional.empty(),
        client,
        Optional.empty(),
        profile,
        new Assessment.ValidatorSource(
            "they bond ALGO in the StakeRegistry, because online stake is not locked",
            Optional.empty(),
            Optional.empty()),
        warnings(status, params, history),
        problems);
  }

  private static List<String> warnings(
      NodeStatus status, TransactionParams params, BlockHistory history) {
    List<String> warnings = new ArrayList<>();
    history.risk().ifPresent(risk -> warnings.add(risk + ": " + BlockHistory.REMEDY));
    status
        .missingUpgrade()
        .ifPresent(upgrade ->
            warnings.add("algod is outdated: " + upgrade.detail() + "; " + MissingUpgrade.REMEDY));
    if (status.sinceLastRound().compareTo(STALLED) > 0) {
      warnings.add(
          ("algod has seen no block for " + status.sinceLastRound().toSeconds() + " s")
              + ": it is disconnected or in dev mode, or the network has halted");
    }
    if (params.feePerByte() > 0) {
      warnings.add("algod's transaction pool is congested, which delays deliveries");
    }
    return warnings;
  }

  /**
   * Returns why the network refuses a transaction with the bridge's AVM version, largest program
   * and longest arguments. The simulated transaction offers a fee that no account can afford. Algod
   * checks the balance last, so a failure to pay shows that the other checks have passed, and
   * funding the sender does not change the result.
   */
  private Optional<String> missingFeature(TransactionParams params) throws AlgodException {
    Programs largest =
        Stream.of(
                CompiledApp.OUTBOX,
                CompiledApp.INBOX,
                CompiledApp.REGISTRY,
                CompiledApp.TOKEN_BRIDGE)
            .map(CompiledApp::programs)
            .max(Comparator.comparingInt(programs -> programs.approval().size()))
            .orElseThrow();
    Bytes avmVersion = largest.approval().slice(0, 1);
    Transaction trial =
        Transaction.create(
                LogicSignature.of(Bytes.concatenate(avmVersion, APPROVE)),
                largest,
                Collections.nCopies(ARGUMENTS, Bytes.wrap(new byte[ARGUMENT_BYTES])))
            .withFee(2 * AlgorandAccounts.SUPPLY);
    try {
      return node.algod()
          .simulate(new Group(List.of(trial), params), Simulation.Mode.STRICT)
          .failure()
          .filter(reason -> !reason.contains("overspend"));
    } catch (AlgodException.Rejected refused) {
      return Optional.of(String.valueOf(refused.getMessage()));
    }
  }

  private static Setting setting(Object value, String evidence) {
    return new Setting(Optional.of(value.toString()), evidence);
  }
}
