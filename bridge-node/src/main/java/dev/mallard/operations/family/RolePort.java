package dev.mallard.operations.family;

import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.role.Nominee;
import dev.mallard.operations.family.model.role.RoleHolder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reads who administers and guards a {@link Deployment}. */
public interface RolePort {
  /** Returns the holder of each role in each contract. */
  List<RoleHolder> holders() throws IOException;

  /** Examines an account of this chain's family. */
  Nominee inspect(AccountAddress account) throws IOException;

  /**
   * Returns the account that can still link the chain's ERC-7786 gateway contract to the gateways
   * of further chains. That role cannot change hands.
   */
  default Optional<AccountAddress> gatewayAdmin() throws IOException {
    return Optional.empty();
  }
}
