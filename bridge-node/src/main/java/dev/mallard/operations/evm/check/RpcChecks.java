package dev.mallard.operations.evm.check;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.ProbeReport;
import dev.mallard.config.NodeConfig;
import dev.mallard.operations.evm.connector.EvmChain;
import dev.mallard.operations.evm.deploy.ChainPreflight;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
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
public record RpcChecks(NodeConfig.Chain chain, EvmChain contracts) {

  public List<Finding> run() {
    List<Finding> rows = new ArrayList<>();
    for (URI url : contracts.rpcUrls()) {
      check(new EvmNode(url, contracts.profile()), rows);
    }
    return rows;
  }

  private void check(EvmNode node, List<Finding> rows) {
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
          Finding.error(
              Code.RPC_RESPONSE,
              component,
              "does not respond as expected: " + unusable.getMessage(),
              "check that the chain's node runs and serves its RPC to this machine, or correct"
                  + " chain.rpc-urls"));
    }
  }

  private Finding chainId(String component, long found) {
    return found == chain.id().value()
        ? Finding.ok(Code.RPC_CHAIN_ID, component, "reachable, " + chainLabel(found))
        : Finding.error(
            Code.RPC_CHAIN_ID,
            component,
            "serves chain " + found + ", not " + chain.id(),
            "correct chain.rpc-urls or chain.id");
  }

  private static List<Finding> profile(String component, ProbeReport report) {
    List<Finding> rows = new ArrayList<>();
    ChainPreflight.problems(report)
        .forEach(problem ->
            rows.add(Finding.error(Code.RPC_PROBE, component, "fails the probe", problem)));
    if (rows.isEmpty()) {
      rows.add(Finding.ok(Code.RPC_PROBE, component, "passes the probe"));
    }
    report
        .warnings()
        .forEach(warning -> rows.add(Finding.ok(Code.RPC_PROBE, component, "warning: " + warning)));
    return rows;
  }

  private Finding head(String component, Optional<BlockHead> head, ProbeReport report) {
    if (head.isEmpty()) {
      return Finding.error(
          Code.RPC_HEAD,
          component,
          "returned no latest block",
          "wait until the chain's node has synchronised");
    }
    long age = Math.max(0, Instant.now().getEpochSecond() - head.get().timestampSeconds());
    String detail =
        String.format(Locale.ROOT, "newest block %d is %d s old", head.get().ref().number(), age);
    if (!report.profile().hasEmptyBlocks().orElse(true)) {
      return Finding.ok(Code.RPC_HEAD, component, detail + "; the chain builds no empty blocks");
    }
    return age <= chain.headAgeSecondsMax()
        ? Finding.ok(Code.RPC_HEAD, component, detail)
        : Finding.error(
            Code.RPC_HEAD,
            component,
            detail + ", more than chain.head-age-seconds-max = " + chain.headAgeSecondsMax(),
            "check that the chain's node is synchronised and this machine's clock is right; if the"
                + " chain builds blocks only for transactions, set chain.empty-blocks = false");
  }

  private static Finding finalized(String component, Optional<BlockHead> finalized) {
    return finalized
        .map(block ->
            Finding.ok(Code.RPC_FINALITY, component, "finalized block " + block.ref().number()))
        .orElse(
            Finding.error(
                Code.RPC_FINALITY,
                component,
                "returned no finalized block",
                "use a node that serves the block tag \"finalized\", or wait for its first one"));
  }

  private Finding outbox(String component, EvmNode node) throws IOException {
    BridgeAddress outbox = contracts.outbox();
    if (!node.hasCode(outbox)) {
      return code(component, "outbox", outbox, node);
    }
    ContractsVersion version = node.contractsVersion(outbox);
    String detail = "contract outbox at " + outbox.toHex() + ", contracts version " + version;
    return version
        .problem()
        .map(remedy -> Finding.error(Code.CONTRACTS_VERSION, component, detail, remedy))
        .orElse(Finding.ok(Code.CONTRACTS_VERSION, component, detail));
  }

  private static Finding code(String component, String name, BridgeAddress address, EvmNode node)
      throws IOException {
    return node.hasCode(address)
        ? Finding.ok(
            Code.CONTRACT_ADDRESS, component, "contract " + name + " at " + address.toHex())
        : Finding.error(
            Code.CONTRACT_ADDRESS,
            component,
            "no contract at " + address.toHex(),
            "correct chain." + name + ", or deploy it on this chain");
  }
}
