package dev.mallard.operations.evm.audit;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.code.Compilation;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.evm.code.DeployedCode;
import dev.mallard.operations.evm.gateway.GatewayContract;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.family.model.audit.CodeCheck;
import dev.mallard.operations.family.model.audit.CodeCheck.Status;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the contracts of one deployment, and identifies their code. Released contracts cannot
 * change their code, so a repeated call does not download it again. Discard the instance after a
 * reorg. Not thread-safe.
 */
public final class ContractInventory {
  private static final String NO_CODE = "0x";

  /**
   * The placeholders that the registry returns as the owner of a withdrawn and of a slashed key.
   */
  private static final Set<BridgeAddress> NO_OWNER =
      Set.of(BridgeAddress.ZERO, BridgeAddress.fromHex("0x" + "ff".repeat(20)));

  /** The contracts that the previous call of {@link #read} listed. */
  private List<Item> previous = List.of();

  /**
   * The owner of each bridge key that the previous read saw. It can be cached, because a key keeps
   * its owner while it is registered.
   */
  private Map<BridgeAddress, BridgeAddress> owners = Map.of();

  /** A contract of the deployment, with its code if a release has that code. */
  public record Item(CodeCheck check, Optional<DeployedCode> code) {
    private static Item released(BridgeAddress address, DeployedCode code) {
      Compilation build = code.contract().compilation();
      return new Item(
          new CodeCheck(
              code.contract().name(),
              address,
              Status.RELEASED,
              Optional.of(build.release()),
              Optional.of(build.target())),
          Optional.of(code));
    }

    private static Item unknown(String role, BridgeAddress address, Status status) {
      return new Item(
          new CodeCheck(role, address, status, Optional.empty(), Optional.empty()),
          Optional.empty());
    }

    private Optional<Compilation> compilation() {
      return code.map(known -> known.contract().compilation());
    }
  }

  /**
   * Lists a deployment's contracts at the newest block.
   *
   * @param further contracts to which the deployment does not refer, such as a Migrator
   * @throws IOException if one of those is not a release's contract, or the RPC lacks old logs
   */
  public static List<Item> scan(DeployedChain chain, List<BridgeAddress> further)
      throws IOException {
    PinnedChain start = PinnedChain.newest(chain.file(), chain.chain(), chain.version());
    BridgeHistory.requireOldestLogs(start);
    List<BridgeAddress> wrapped =
        chain
            .events(chain.file().bridge(), TokenBridge.BRIDGEDREGISTERED_EVENT)
            .upTo(start.block())
            .stream()
            .map(log -> TokenBridgeReader.BRIDGED_REGISTERED.decode(log).token())
            .toList();
    // During the scan, the RPC may have pruned the state of the block at which the scan began.
    PinnedChain pinned = start.advance();
    ContractInventory inventory = new ContractInventory();
    Pass pass = inventory.new Pass(pinned);
    pass.addAll(wrapped);
    pass.addApplications();
    List<Item> items = pass.items;
    for (BridgeAddress address : further) {
      if (items.stream().noneMatch(item -> item.check().address().equals(address))) {
        List<DeployedCode> builds =
            ContractBuild.identify(
                pinned.code(address), "Migrator", "Council", "Gateway", "ValidatorAccount");
        DeployedCode code =
            choose(builds, items.getFirst().compilation())
                .orElseThrow(() ->
                    new IOException(
                        address.toHex()
                            + " on "
                            + chain.file().label()
                            + " is not a release's Migrator, Council, Gateway or ValidatorAccount"));
        items.add(Item.released(address, code));
      }
    }
    return items;
  }

  /** Lists the contracts at a block, the Outbox first. */
  List<Item> read(PinnedChain pinned, Collection<BridgeAddress> wrappedTokens) throws IOException {
    Pass pass = new Pass(pinned);
    pass.addAll(wrappedTokens);
    previous = List.copyOf(pass.items);
    return previous;
  }

  /**
   * Chooses among the builds that match a contract's code: the preferred build, or else the first.
   * Several releases can compile to the same code from different sources.
   */
  private static Optional<DeployedCode> choose(
      List<DeployedCode> builds, Optional<Compilation> preferred) {
    return builds.stream()
        .filter(code -> preferred.equals(Optional.of(code.contract().compilation())))
        .findFirst()
        .or(() -> builds.stream().findFirst());
  }

  /** One reading of the deployment. */
  private final class Pass {
    private final PinnedChain pinned;
    private final List<Item> items = new ArrayList<>();
    private final Map<BridgeAddress, DeployedCode> recognized = new HashMap<>();
    private Optional<Compilation> preferred = Optional.empty();

    Pass(PinnedChain pinned) {
      this.pinned = pinned;
      previous.forEach(
          item -> item.code().ifPresent(code -> recognized.put(item.check().address(), code)));
    }

    void addAll(Collection<BridgeAddress> wrappedTokens) throws IOException {
      ChainFile file = pinned.file();
      // If the contracts report a newer version than this program knows, their unknown code may be
      // from a later release. But any contract can report a newer version, so the code counts as
      // unverified rather than genuine.
      Status otherwise =
          ContractsVersion.CURRENT.isOlderThan(pinned.version())
              ? Status.UNVERIFIED
              : Status.MISMATCH;
      preferred =
          recognized.containsKey(file.outbox())
              ? previous.getFirst().compilation()
              : deployedCompilation();
      add("Outbox", file.outbox(), otherwise);
      add("Inbox", file.inbox(), otherwise);
      add("StakeRegistry", file.registry(), otherwise);
      add("TokenBridge", file.bridge(), otherwise);
      for (BridgeAddress token : wrappedTokens) {
        add("BridgedToken", token, otherwise);
      }
      addStakeModule();
      // Unknown code is not a mismatch here: any contract may be an administrator, and a later
      // release can add a Council or a gateway.
      for (String admin : pinned.admins()) {
        if (pinned.council(admin).isPresent()) {
          add("Council", BridgeAddress.fromHex(admin), Status.UNKNOWN);
        }
      }
      if (file.gateway().isPresent()) {
        addGateway(file.gateway().get());
      }
    }

    /**
     * Returns the build from which the bridge was deployed. It takes two contracts to identify it:
     * the Outbox's code differs between releases, and the TokenBridge's between EVM versions.
     */
    private Optional<Compilation> deployedCompilation() throws IOException {
      List<Compilation> ofBridge = compilations("TokenBridge", pinned.file().bridge());
      return compilations("Outbox", pinned.file().outbox()).stream()
          .filter(ofBridge::contains)
          .findFirst();
    }

    private List<Compilation> compilations(String name, BridgeAddress address) throws IOException {
      return ContractBuild.identify(pinned.code(address), name).stream()
          .map(code -> code.contract().compilation())
          .toList();
    }

    private void addStakeModule() throws IOException {
      BridgeAddress module = pinned.read(pinned.registryReader().stakeModule());
      if (module.equals(BridgeAddress.ZERO)) {
        return;
      }
      Item adapter =
          addOneOf(
              "stake adapter",
              module,
              Status.UNKNOWN,
              "CosmosStaking",
              "SonicStake",
              "QbftContractStake",
              "QbftHeaderStake");
      if (adapter.code().isPresent() && !adapter.check().contract().equals("CosmosStaking")) {
        addValidatorAccounts();
      }
    }

    /**
     * Adds the ValidatorAccount contracts of the current validators. Others are not read, because
     * any key can create such an account.
     */
    private void addValidatorAccounts() throws IOException {

      Map<BridgeAddress, BridgeAddress> current = new LinkedHashMap<>();
      for (var validator : pinned.validators()) {
        BridgeAddress key = validator.key();
        BridgeAddress owner = owners.get(key);
        current.put(key, owner != null ? owner : pinned.read(pinned.registryReader().ownerOf(key)));
      }
      owners = current;
      for (BridgeAddress account : current.values().stream().distinct().toList()) {
        if (!NO_OWNER.contains(account)) {
          add("ValidatorAccount", account, Status.UNKNOWN);
        }
      }
    }

    /** Adds the listed routes, the tokens that they have created, and the listed gas pools. */
    void addApplications() throws IOException {
      // Routes and gas pools may come from any release, so the release of the contracts listed so
      // far is not preferred for them.
      preferred = Optional.empty();
      for (BridgeAddress route : pinned.file().applications().routes()) {
        Item item = add("TokenRoute", route, Status.UNKNOWN);
        RouteContract contract = new RouteContract(pinned, route);
        if (contract.custody().isPresent() && contract.hasOwnToken()) {
          preferred = item.compilation();
          add("RouteToken", contract.custody().orElseThrow().token(), Status.UNKNOWN);
        }
      }
      for (BridgeAddress pool : pinned.file().applications().gasPools()) {
        add("GasPool", pool, Status.UNKNOWN);
      }
    }

    private void addGateway(BridgeAddress address) throws IOException {
      // Matching code is not enough. As in the gateway's commands, the address must also show that
      // a release's constructor created the gateway for this Outbox.
      if (!recognized.containsKey(address) && GatewayContract.find(pinned).isEmpty()) {
        items.add(Item.unknown("Gateway", address, Status.UNKNOWN));
        return;
      }
      Item gateway = add("Gateway", address, Status.UNKNOWN);
      if (gateway.code().isPresent()) {
        preferred = gateway.compilation();
        add("GatewayInstaller", gateway.code().get().address("installer"), Status.UNKNOWN);
      }
    }

    private Item add(String name, BridgeAddress address, Status otherwise) throws IOException {
      return addOneOf(name, address, otherwise, name);
    }

    private Item addOneOf(String role, BridgeAddress address, Status otherwise, String... names)
        throws IOException {
      Optional<DeployedCode> code =
          Optional.ofNullable(recognized.get(address))
              .filter(known -> List.of(names).contains(known.contract().name()));
      if (code.isEmpty()) {
        String runtime = pinned.code(address);
        // A reorg can undo a token's creation, and a faulty RPC can return no code.
        if (runtime.equals(NO_CODE)) {
          items.add(
              Item.unknown(
                  role, address, otherwise == Status.UNKNOWN ? otherwise : Status.UNVERIFIED));
          return items.getLast();
        }
        List<DeployedCode> builds = new ArrayList<>();
        for (DeployedCode build : ContractBuild.identify(runtime, names)) {
          if (DerivedImmutables.areCorrect(pinned, address, build)) {
            builds.add(build);
          }
        }
        code = choose(builds, preferred);
      }
      items.add(
          code.map(known -> Item.released(address, known))
              .orElseGet(() -> Item.unknown(role, address, otherwise)));
      return items.getLast();
    }
  }
}
