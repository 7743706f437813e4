package dev.mallard.testnet.clients;

import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.testnet.harness.Accounts;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code mallard role} on algod, with the programs of each release. */
@Tag("clients")
@ParameterizedClass
@ValueSource(booleans = {false, true})
final class AlgorandRolesTest extends ManualBridgeTestBase {
  private final boolean isReleased;

  AlgorandRolesTest(boolean isReleased) {
    this.isReleased = isReleased;
  }

  @Override
  Generation generation() {
    return isReleased ? Generation.V0_3_0 : Generation.CURRENT;
  }

  @Test
  void bothRolesGoOnlyToAnAccountThatCanUseThem() throws IOException {
    Address next = bridge.algorand.wallet(Accounts.key(7)).address();
    String asNext = cli.keyOptions(7);
    String admin = "role set admin ";
    String guardian = "role set guardian " + next;
    String mistyped = (next.toString().startsWith("A") ? "B" : "A") + next.toString().substring(1);
    Address own = Address.ofApplication(bridge.algorand.tokens().client().id());
    cli.run(admin + mistyped + bridge.asAdmin).expect(2, "wrong checksum");
    cli.run(admin + Address.ZERO + bridge.asAdmin).expect(2, "zero address");
    cli.run(admin + next + " --at 31337" + bridge.asAdmin).expect(2, "the family algorand");
    cli.run(guardian + " --contract Inbox" + bridge.asAdmin).expect(2, "omit --contract");
    cli.run(admin + own + " --allow-unverified" + bridge.asAdmin).fails("own applications");
    cli.run(admin + next + bridge.asAdmin).fails("0 ALGO to spend");

    algod.fund(next, 1_000_000);
    cli.run(admin + next + bridge.asAdmin).fails("does not show that it can act");
    admin += "--allow-unverified ";
    cli.run(admin + next + asNext).fails("must run this command");
    cli.run(admin + next + bridge.asAdmin).succeeds("Permanent: ", "remains the guardian");
    cli.run(guardian + bridge.asAdmin).fails("its administrator " + next);
    cli.run(guardian + asNext).succeeds();

    cli.run("role show").succeeds("administrator: " + next, "guardian: " + next, "chain 31337");
    cli.run("pause --at 4160" + bridge.asAdmin).fails("the guardian of chain 4160 is " + next);
    cli.run("pause --at 4160" + asNext).succeeds("is paused until");
  }
}
