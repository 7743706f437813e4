package dev.mallard.operations.evm.admin;

import static dev.mallard.operations.evm.client.ContractViews.isSame;

import dev.mallard.chain.evm.internal.contracts.GatewayReader;
import dev.mallard.chain.evm.internal.contracts.GuardedReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.SafeContract;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.RolePort;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.role.Nominee;
import dev.mallard.operations.family.model.role.Nominee.Evidence;
import dev.mallard.operations.family.model.role.Role;
import dev.mallard.operations.family.model.role.RoleHolder;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The roles on an EVM chain, which the Outbox, the Inbox and the TokenBridge each store. */
public record EvmRoles(DeployedChain deployment) implements RolePort {

  /** The most owners of a Safe that a description names. */
  private static final int OWNERS_SHOWN = 20;

  @Override
  public List<RoleHolder> holders() throws IOException {
    List<RoleHolder> holders = new ArrayList<>();
    for (Role role : Role.values()) {
      for (Map.Entry<Part, GuardedReader> each : contracts(deployment).entrySet()) {
        Optional<AccountAddress> account =
            Optional.of(deployment.read(holder(role, each.getValue())))
                .filter(address -> !address.equals(BridgeAddress.ZERO))
                .map(AccountAddress::of);
        holders.add(new RoleHolder(role, each.getKey(), account));
      }
    }
    return holders;
  }

  @Override
  public Nominee inspect(AccountAddress account) throws IOException {
    ChainFile file = deployment.file();
    if (Stream.concat(
            Stream.of(file.outbox(), file.inbox(), file.registry(), file.bridge()),
            file.gateway().stream())
        .anyMatch(account.address()::equals)) {
      return new Nominee(Evidence.UNABLE, "one of the bridge's own contracts");
    }
    String address = account.address().toHex();
    ChainClient chain = deployment.chain();
    if (chain.isContract(address)) {
      return inspectContract(address);
    }
    BigInteger balance = chain.balance(address);
    String funds = deployment.currency().balance(balance);
    if (chain.nonce(address).signum() > 0) {
      return new Nominee(
          Evidence.IN_USE, "an externally owned account with " + funds, balance.signum() == 0);
    }
    return new Nominee(
        balance.signum() > 0 ? Evidence.FUNDED : Evidence.NONE,
        "an address with " + funds + " that has no contract and has sent no transaction",
        balance.signum() == 0);
  }

  @Override
  public Optional<AccountAddress> gatewayAdmin() throws IOException {
    Optional<GatewayReader> gateway = deployment.file().gateway().map(GatewayReader::new);
    ContractViews views = ContractViews.latest(deployment.chain());
    if (gateway.isEmpty() || views.readIfImplemented(gateway.get().isSealed()).orElse(true)) {
      return Optional.empty();
    }
    return Optional.of(AccountAddress.of(views.read(gateway.get().admin())));
  }

  private Nominee inspectContract(String address) throws IOException {
    // A Council is recognized by the registry address that it returns, but other contracts return
    // it too. The address must therefore also be a current administrator.
    if (deployment.admins().stream().anyMatch(admin -> isSame(admin, address))
        && deployment.council(address).isPresent()
        && CouncilClient.hasReleasedCode(deployment, address)) {
      return new Nominee(Evidence.IN_USE, "the validators' council");
    }
    return new SafeContract(deployment.chain(), address)
        .ownersAt(deployment.chain().latestBlock())
        .map(EvmRoles::describeSafe)
        .map(safe -> new Nominee(Evidence.IN_USE, safe))
        .orElse(new Nominee(Evidence.NONE, "a contract that is not a Safe"));
  }

  private static String describeSafe(SafeContract.Owners owners) {
    int count = owners.accounts().size();
    String shown =
        owners.accounts().stream()
            .limit(OWNERS_SHOWN)
            .map(owner -> AccountAddress.of(owner).text())
            .collect(Collectors.joining(", ", "", count > OWNERS_SHOWN ? " and others" : ""));
    return "a " + owners.threshold() + "-of-" + count + " Safe owned by " + shown;
  }

  /** Returns the changes that give a role to an account, one for each of the given contracts. */
  public static List<Change> assign(
      WritableChain chain, Role role, AccountAddress account, Set<Part> parts) throws IOException {
    List<Change> changes = new ArrayList<>();
    Map<Part, GuardedReader> selected = contracts(chain);
    selected.keySet().retainAll(parts);
    for (Map.Entry<Part, GuardedReader> each : selected.entrySet()) {
      String name = each.getKey().toString();
      View<BridgeAddress> holder = holder(role, each.getValue());
      String to = account.address().toHex();
      Step.Check isDone = () -> chain.read(holder).equals(account.address());
      if (role == Role.ADMIN && !isDone.holds()) {
        requireTransferable(chain, name, chain.read(holder));
      }
      AdminChange change =
          new AdminChange(
              chain,
              EncodedCall.toBridge(
                  each.getValue().contract(),
                  guarded -> role == Role.ADMIN ? guarded.setAdmin(to) : guarded.setGuardian(to)),
              "make " + account.text() + " the " + role.title() + " of the " + name,
              isDone);
      changes.add(role == Role.ADMIN ? change.permanent(Role.HAND_OVER) : change);
    }
    return changes;
  }

  private static void requireTransferable(WritableChain chain, String contract, BridgeAddress admin)
      throws IOException {
    if (!chain.hasEpoch()) {
      throw new IOException(
          chain.file().label()
              + " has not begun its first epoch, which needs the deployer as administrator:"
              + " run `mallard connect` first");
    }
    if (chain.council(admin.toHex()).isPresent()) {
      throw new IOException(
          ("the council administers the " + contract + " of " + chain.file().label())
              + ", and cannot give its role away"
              + (chain.version().protectsHolders()
                  ? ""
                  : "; only one that release 0.1.0 deployed can, with `mallard council propose`"));
    }
  }

  /**
   * Returns the contracts that store roles, in the order in which a role is transferred. The Outbox
   * is last, because commands treat its administrator as that of the whole chain.
   */
  private static Map<Part, GuardedReader> contracts(DeployedChain chain) {
    Map<String, GuardedReader> guarded = chain.guardedReaders();
    Map<Part, GuardedReader> contracts = new LinkedHashMap<>();
    for (Part part : List.of(Part.TOKEN_BRIDGE, Part.INBOX, Part.OUTBOX)) {
      Optional.ofNullable(guarded.get(part.toString()))
          .ifPresent(contract -> contracts.put(part, contract));
    }
    return contracts;
  }

  private static View<BridgeAddress> holder(Role role, GuardedReader contract) {
    return role == Role.ADMIN ? contract.admin() : contract.guardian();
  }
}
