package dev.mallard.app.cli;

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
    String part = "rpc " + node.name();
    try {
      rows.add(chainId(part, node.chainId()));
      ProbeReport report = node.probe(false);
      rows.add(head(part, node.block("latest"), report));
      rows.addAll(profile(part, report));
      if (report.problems().isEmpty()) {
        rows.add(finalized(part, node.block("finalized")));
      }
      rows.add(outbox(part, node));
      rows.add(code(part, "inbox", contracts.inbox(), node));
      rows.add(code(part, "registry", contracts.registry(), node));
      if (contracts.bridge().isPresent()) {
        rows.add(code(part, "bridge", contracts.bridge().get(), node));
      }
    } catch (IOException unusable) {
      rows.add(
          CheckRow.fail(
              part,
              "does not answer as a chain node should: " + unusable.getMessage(),
              "check that the chain's node runs and serves its RPC to this machine, or correct chain.rpc-urls"));
    }
  }

  private CheckRow chainId(String part, long found) {
    return found == chain.id().value()
        ? CheckRow.ok(part, "reachable, chain " + found)
        : CheckRow.fail(
            part,
            "serves chain " + found + ", not " + chain.id(),
            "correct chain.rpc-urls or chain.id");
  }

  private static List<CheckRow> profile(String part, ProbeReport report) {
    List<CheckRow> rows = new ArrayList<>();
    Preflight.problems(report)
        .forEach(problem -> rows.add(CheckRow.fail(part, "fails the probe", problem)));
    if (rows.isEmpty()) {
      rows.add(CheckRow.ok(part, "passes the probe"));
    }
    report.warnings().forEach(warning -> rows.add(CheckRow.ok(part, "warning: " + warning)));
    return rows;
  }

  private CheckRow head(String part, Optional<BlockHead> head, ProbeReport report) {
    if (head.isEmpty()) {
      return CheckRow.fail(part, "has no block", "wait until the chain's node has synchronised");
    }
    long age = Math.max(0, Instant.now().getEpochSecond() - head.get().timestampSeconds());
    String detail =
        String.format(Locale.ROOT, "newest block %d is %d s old", head.get().ref().number(), age);
    if (!report.profile().hasEmptyBlocks().orElse(true)) {
      return CheckRow.ok(part, detail + "; the chain builds no empty blocks");
    }
    return age <= chain.headAgeSecondsMax()
        ? CheckRow.ok(part, detail)
        : CheckRow.fail(
            part,
            detail + ", more than chain.head-age-seconds-max = " + chain.headAgeSecondsMax(),
            "look whether the chain's node is synchronised and this machine's clock is right; if the chain builds blocks only for transactions, set chain.empty-blocks = false");
  }

  private static CheckRow finalized(String part, Optional<BlockHead> finalized) {
    return finalized
        .map(block -> CheckRow.ok(part, "finalized block " + block.ref().number()))
        .orElse(
            CheckRow.fail(
                part,
                "knows no finalized block",
                "use a node that serves the block tag \"finalized\", or wait for its first one"));
  }

  private CheckRow outbox(String part, EvmNode node) throws IOException {
    BridgeAddress outbox = contracts.outbox();
    if (!node.hasCode(outbox)) {
      return code(part, "outbox", outbox, node);
    }
    ContractsVersion version = node.contractsVersion(outbox);
    String detail = "contract outbox at " + outbox.toHex() + ", contracts version " + version;
    return version
        .problem()
        .map(remedy -> CheckRow.fail(part, detail, remedy))
        .orElse(CheckRow.ok(part, detail));
  }

  private static CheckRow code(String part, String name, BridgeAddress address, EvmNode node)
      throws IOException {
    return node.hasCode(address)
        ? CheckRow.ok(part, "contract " + name + " at " + address.toHex())
        : CheckRow.fail(
            part,
            "no contract at " + address.toHex(),
            "correct chain." + name + ", or deploy it on this chain");
  }
}
