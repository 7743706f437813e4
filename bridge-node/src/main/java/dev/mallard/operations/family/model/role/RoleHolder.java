package dev.mallard.operations.family.model.role;

import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.pause.Part;
import java.util.Optional;

/**
 * The account that has a role in one contract.
 *
 * @param account empty if the role was given up
 */
public record RoleHolder(Role role, Part contract, Optional<AccountAddress> account) {
  public boolean is(AccountAddress other) {
    return account.filter(other::equals).isPresent();
  }
}
