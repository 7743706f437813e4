package dev.mallard.app.cli.check;

import dev.mallard.app.cli.Preflight;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.ProbeReport;
import dev.mallard.config.NodeConfig;
import dev.mallard.provider.EvmChain;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks that each configured RPC endpoint is reachable, serves the right chain, is up to date,
 * reports finalized blocks and has the contracts.
 */
record RpcChecks(NodeConfig.Chain chain, EvmChain contracts) {

  List<CheckRow> run() {
    List<CheckRow> rows = new ArrayList<>();
    for (URI url : contracts.rpcUrls()) {
      check(new EvmNode(url, contracts.profile()), rows);
    }
    return rows;
  }

  private void check(EvmNode node, List<CheckRow> rows) {
    String component = "rpc " + node.name();
    try {
      rows.add(chainId(component, node.chainId()));
      ProbeReport report = node.probe(false);
      rows.add(head(component, node.block("latest"), report));
      rows.addAll(profile(component, report));
      if (report.problems().isEmpty()) {
        rows.add(finalized(component, node.block("finalized")));
      }
      rows.add(outbox(component, node));
      rows.add(code(component, "inbox", contracts.inbox(), node));
      rows.add(code(component, "registry", contracts.registry(), node));
      if (contracts.bridge().isPresent()) {
        rows.add(code(component, "bridge", contracts.bridge().get(), node));
      }
    } catch (IOException unusable) {
      rows.add(
          CheckRow.fail(
              component,
              "does not respond as expected: " + unusable.getMessage(),
              "check that the chain's node runs and serves its RPC to this machine, or correct"
                  + " chain.rpc-urls"));
    }
  }

  private CheckRow chainId(String component, long found) {
    return found == chain.id().value()
        ? CheckRow.ok(component, "reachable, chain " + found)
        : CheckRow.fail(
            component,
            "serves chain " + found + ", not " + chain.id(),
            "correct chain.rpc-urls or chain.id");
  }

  private static List<CheckRow> profile(String component, ProbeReport report) {
    List<CheckRow> rows = new ArrayList<>();
    Preflight.problems(report)
        .forEach(problem -> rows.add(CheckRow.fail(component, "fails the probe", problem)));
    if (rows.isEmpty()) {
      rows.add(CheckRow.ok(component, "passes the probe"));
    }
    report.warnings().forEach(warning -> rows.add(CheckRow.ok(component, "warning: " + warning)));
    return rows;
  }

  private CheckRow head(String component, Optional<BlockHead> head, ProbeReport report) {
    if (head.isEmpty()) {
      return CheckRow.fail(
          component, "returned no latest block", "wait until the chain's node has synchronised");
    }
    long age = Math.max(0, Instant.now().getEpochSecond() - head.get().timestampSeconds());
    String detail =
        String.format(Locale.ROOT, "newest block %d is %d s old", head.get().ref().number(), age);
    if (!report.profile().hasEmptyBlocks().orElse(true)) {
      return CheckRow.ok(component, detail + "; the chain builds no empty blocks");
    }
    return age <= chain.headAgeSecondsMax()
        ? CheckRow.ok(component, detail)
        : CheckRow.fail(
            component,
            detail + ", more than chain.head-age-seconds-max = " + chain.headAgeSecondsMax(),
            "check that the chain's node is synchronised and this machine's clock is right; if the"
                + " chain builds blocks only for transactions, set chain.empty-blocks = false");
  }

  private static CheckRow finalized(String component, Optional<BlockHead> finalized) {
    return finalized
        .map(block -> CheckRow.ok(component, "finalized block " + block.ref().number()))
        .orElse(
            CheckRow.fail(
                component,
                "returned no finalized block",
                "use a node that serves the block tag \"finalized\", or wait for its first one"));
  }

  private CheckRow outbox(String component, EvmNode node) throws IOException {
    BridgeAddress outbox = contracts.outbox();
    if (!node.hasCode(outbox)) {
      return code(component, "outbox", outbox, node);
    }
    ContractsVersion version = node.contractsVersion(outbox);
    String detail = "contract outbox at " + outbox.toHex() + ", contracts version " + version;
    return version
        .problem()
        .map(remedy -> CheckRow.fail(component, detail, remedy))
        .orElse(CheckRow.ok(component, detail));
  }

  private static CheckRow code(String component, String name, BridgeAddress address, EvmNode node)
      throws IOException {
    return node.hasCode(address)
        ? CheckRow.ok(component, "contract " + name + " at " + address.toHex())
        : CheckRow.fail(
            component,
            "no contract at " + address.toHex(),
            "correct chain." + name + ", or deploy it on this chain");
  }
}
