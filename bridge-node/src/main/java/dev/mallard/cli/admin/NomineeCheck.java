package dev.mallard.cli.admin;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.config.input.PastedText;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.role.Nominee;
import dev.mallard.operations.family.model.role.Nominee.Evidence;
import dev.mallard.operations.family.model.role.Role;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The guard against giving a role to a wrong address, with the option that relaxes it. */
public final class NomineeCheck extends CommandSupport {
  private static final String UNVERIFIED = "--allow-unverified";

  @Option(
      names = UNVERIFIED,
      description =
          "Give a role to an unused account or a contract that is not a Safe. An administrator on"
              + " Algorand always needs this. The address must have its checksum.")
  private boolean allowsUnverified;

  /**
   * Fails unless the chain shows that an account can use a role, or the user has given {@code
   * --allow-unverified}. In the second case it returns a warning.
   *
   * @param address a valid address, as the user has typed it
   */
  public Optional<String> verify(ChainDescriptor file, Role role, String address, Nominee nominee)
      throws IOException {
    return nominee.isVerifiedFor(role)
        ? Optional.empty()
        : allow(file, role.title(), address, nominee);
  }

  /**
   * Fails unless the chain shows that an account could act as an administrator, or the user has
   * given {@code --allow-unverified}, which yields a warning. Use it for a role that only its
   * holder can pass on, such as a token route's issuer.
   */
  public Optional<String> verifyOwner(
      ChainDescriptor file, String role, String address, Nominee nominee) throws IOException {
    return nominee.isVerifiedFor(Role.ADMIN)
        ? Optional.empty()
        : allow(file, role, address, nominee);
  }

  private Optional<String> allow(ChainDescriptor file, String role, String address, Nominee nominee)
      throws IOException {
    // Quote the address as typed. An error with the checksummed form would give a mistyped address
    // a valid checksum, which the user might then paste.
    String typed = PastedText.trim(address);
    String finding = nominee.describe(typed, file.label());
    if (nominee.evidence() == Evidence.UNABLE) {
      throw new IOException(finding + ", which cannot use a role");
    }
    String doubt = finding + ", and the chain does not show that it can act as the " + role;
    if (!allowsUnverified) {
      throw new IOException(
          doubt
              + ". Check the address and the chain. Once you have seen the account send a"
              + (" transaction there, add " + UNVERIFIED));
    }
    require(
        typed.equals(Families.parseAccount(typed).text()),
        UNVERIFIED
            + " needs the address as its wallet writes it, with the capitals of its checksum");
    return Optional.of(doubt);
  }
}
