package dev.mallard.operations.flow.node;

import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The addresses and connected chains that the contracts of a node's own chain record, and that its
 * configuration also states. Each address is set only once on chain. Contracts of version 1 know no
 * remote Inbox, nor their own TokenBridge.
 *
 * @param bridges the TokenBridge of the local chain, and those that it has bound for remote chains
 * @param inboxes the Inboxes of remote chains
 * @param connected the chains to which the Outbox sends
 */
public record ContractFacts(
    Map<RsmId, BridgeAddress> bridges, Map<RsmId, BridgeAddress> inboxes, List<RsmId> connected) {
  public static final ContractFacts NONE = new ContractFacts(Map.of(), Map.of(), List.of());

  public ContractFacts {
    bridges = Map.copyOf(bridges);
    inboxes = Map.copyOf(inboxes);
    connected = List.copyOf(connected);
  }

  /**
   * Returns these facts with the present list of connected chains, and with the addresses that were
   * still unknown, as the contracts record them. The remote TokenBridges' addresses are read only
   * if {@code local} was opened with the correct address of the local TokenBridge.
   */
  public ContractFacts update(Deployment local, NodeConfig config) throws IOException {
    Map<RsmId, BridgeAddress> tokenBridges = new HashMap<>(bridges);
    Map<RsmId, BridgeAddress> remoteInboxes = new HashMap<>(inboxes);
    List<RsmId> chains = connectedTo(local);
    if (!bridges.containsKey(local.id())) {
      local.outbox().tokenBridge().ifPresent(own -> tokenBridges.put(local.id(), own));
    }
    BridgeAddress opened = local.tokenBridge().address();
    boolean hasBridge =
        !opened.equals(BridgeAddress.ZERO)
            && opened.equals(tokenBridges.getOrDefault(local.id(), opened));
    for (RsmId remote : chains.stream().filter(config.remoteInboxes()::containsKey).toList()) {
      if (hasBridge && !bridges.containsKey(remote)) {
        local.tokenBridge().peer(remote).ifPresent(peer -> tokenBridges.put(remote, peer));
      }
      if (!inboxes.containsKey(remote)) {
        // A zero address is stored too. It records that the stream was opened without naming an
        // Inbox, so the address is not read again.
        local
            .outbox()
            .opening(remote)
            .map(Opening::remoteInbox)
            .ifPresent(inbox -> remoteInboxes.put(remote, inbox));
      }
    }
    return new ContractFacts(tokenBridges, remoteInboxes, chains);
  }

  private static List<RsmId> connectedTo(Deployment local) throws IOException {
    return local.outbox().destinations().stream()
        .filter(id -> id.signum() > 0 && id.bitLength() < Long.SIZE)
        .map(BigInteger::longValue)
        .map(RsmId::new)
        .toList();
  }

  /**
   * Returns the configuration with each chain's TokenBridge from the best source: the contracts,
   * the configuration, the chain's file, or an earlier run, in that order. The local token routes
   * come from the chain's file.
   */
  public NodeConfig applyTo(
      NodeConfig config, List<ChainDescriptor> files, Map<RsmId, BridgeAddress> earlier) {
    Map<RsmId, BridgeAddress> best = new HashMap<>(earlier);
    files.forEach(file -> file.tokenBridge().ifPresent(bridge -> best.put(file.id(), bridge)));
    best.putAll(config.tokenBridges());
    best.putAll(bridges);
    return config.withTokenBridges(
        best,
        ChainDescriptor.find(files, config.chain().id())
            .map(own -> own.applications().routes())
            .orElse(List.of()));
  }

  /** Returns a warning for each connected chain that the configuration lacks. */
  public Map<RsmId, Finding> unserved(NodeConfig config) {
    Map<RsmId, Finding> found = new LinkedHashMap<>();
    for (RsmId chain : connected) {
      if (!config.remoteInboxes().containsKey(chain)) {
        String detail =
            ("chain " + chain + " is connected to this chain, but this node does not serve it")
                + ". Its messages wait until enough validators do";
        String remedy = "run `mallard remote add FILE` with the file of chain " + chain;
        found.put(
            chain,
            Finding.warning(Code.REMOTE_MISSING, "connection to", detail, remedy).about(chain));
      }
    }
    return found;
  }

  /**
   * Returns one warning for each chain about which a setting or a file contradicts the contracts.
   */
  public Map<RsmId, Finding> contradictions(NodeConfig config, List<ChainDescriptor> files) {
    Map<RsmId, Finding> found = new LinkedHashMap<>();
    RsmId own = config.chain().id();
    contradiction(
            own,
            "chain",
            config,
            files,
            Families.of(config.chain()).map(family -> family.traits().name()).orElse(""))
        .ifPresent(warning -> found.put(own, warning));
    for (NodeConfig.Remote remote : config.remotes()) {
      contradiction(remote.id(), "remote", config, files, remote.family())
          .ifPresent(warning -> found.put(remote.id(), warning));
    }
    return found;
  }

  private Optional<Finding> contradiction(
      RsmId chain, String table, NodeConfig config, List<ChainDescriptor> files, String family) {
    List<String> details = new ArrayList<>();
    List<String> remedies = new ArrayList<>();
    BridgeAddress inbox = inboxes.getOrDefault(chain, BridgeAddress.ZERO);
    BridgeAddress configured = config.remoteInboxes().get(chain);
    if (!inbox.equals(BridgeAddress.ZERO) && !Objects.equals(inbox, configured)) {
      details.add(
          "remote.inbox is not " + shown(family, inbox) + ", which this chain's Outbox names");
      remedies.add("correct remote.inbox");
    }
    BridgeAddress bridge = bridges.get(chain);
    if (bridge != null) {
      String known = shown(family, bridge) + ", which this chain's contracts name";
      if (!config.tokenBridges().getOrDefault(chain, bridge).equals(bridge)) {
        details.add(table + ".bridge is not " + known + " and the node uses");
        remedies.add("remove " + table + ".bridge");
      }
      if (ChainDescriptor.find(files, chain)
          .flatMap(ChainDescriptor::tokenBridge)
          .filter(listed -> !listed.equals(bridge))
          .isPresent()) {
        details.add("the TokenBridge in its chain file is not " + known);
        remedies.add("replace its file in api.chain-files");
      }
    }
    return details.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(
                    Code.CHAIN_SETTING,
                    "settings of",
                    "chain " + chain + ": " + String.join("; ", details),
                    String.join(", and ", remedies) + ", then run `mallard reload`")
                .about(chain));
  }

  private static String shown(String family, BridgeAddress address) {
    return Families.named(family)
        .map(known -> known.traits().notation().address(address))
        .orElse(address.toHex());
  }
}
