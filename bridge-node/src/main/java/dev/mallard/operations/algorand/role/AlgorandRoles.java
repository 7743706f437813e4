package dev.mallard.operations.algorand.role;

import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.operations.algorand.client.AlgorandAccounts;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChange;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.RolePort;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.role.Nominee;
import dev.mallard.operations.family.model.role.Nominee.Evidence;
import dev.mallard.operations.family.model.role.Role;
import dev.mallard.operations.family.model.role.RoleHolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The roles on Algorand, which the Outbox stores for all applications. */
public record AlgorandRoles(AlgorandChain chain) implements RolePort {
  @Override
  public List<RoleHolder> holders() throws IOException {
    BridgeReader.Globals globals = chain.reader().globals();
    List<RoleHolder> holders = new ArrayList<>();
    for (Role role : Role.values()) {
      Optional<AccountAddress> account =
          Optional.of(holder(role, globals))
              .filter(address -> !address.equals(Address.ZERO))
              .map(AlgorandAccounts::of);
      for (Part part : Part.values()) {
        holders.add(new RoleHolder(role, part, account));
      }
    }
    return holders;
  }

  /**
   * Examines an account that is to get a role, by its balance. Algod shows neither whether an
   * account has ever signed, nor whether it is a multisignature account.
   */
  @Override
  public Nominee inspect(AccountAddress account) throws IOException {
    Address address = Address.parse(account.text());
    if (chain.tokens().isBridgeAccount(address)) {
      return new Nominee(Evidence.UNABLE, "one of the bridge's own applications");
    }
    Account state = chain.reader().account(address);
    return new Nominee(
        state.spendable() > 0 ? Evidence.FUNDED : Evidence.NONE,
        ("an account with " + AlgorandAccounts.algo(state.spendable()) + " to spend")
            + state.rekeyedTo().map(signer -> ", rekeyed to " + signer).orElse(""),
        state.spendable() == 0);
  }

  /** Returns the call that gives a role to an account. */
  public Change assign(AlgorandWallet wallet, Role role, AccountAddress account)
      throws IOException {
    Address to = Address.parse(account.text());
    OutboxClient outbox = chain.apps().outbox();
    Transaction call =
        role == Role.ADMIN
            ? outbox.setAdmin(wallet.signer(), to)
            : outbox.setGuardian(wallet.signer(), to);
    Step step =
        new Step(
            "make " + to + " the " + role.title() + " of all applications",
            chain.params().minFee(),
            () -> holder(role, chain.reader().globals()).equals(to),
            wallet.group(chain.apps(), List.of(call)));
    return new AlgorandChange(
        chain,
        chain.file().outbox(),
        wallet,
        role == Role.ADMIN ? step.permanent(Role.HAND_OVER) : step,
        /* needsAdmin= */ true);
  }

  private static Address holder(Role role, BridgeReader.Globals globals) {
    return role == Role.ADMIN ? globals.admin() : globals.settings().guardian();
  }
}
