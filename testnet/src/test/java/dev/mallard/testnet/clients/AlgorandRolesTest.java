package dev.mallard.testnet.clients;

import dev.mallard.chain.algorand.internal.app.Generation;
import dev.mallard.chain.algorand.internal.codec.Address;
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
    Address next = bridge.algorand.wallet(FolderCli.key(7)).address();
    String asNext = cli.keyOptions(7);
    String admin = "role set admin ";
    String guardian = "role set guardian " + next;
    String mistyped = (next.toString().startsWith("A") ? "B" : "A") + next.toString().substring(1);
    Address own = Address.ofApplication(bridge.algorand.tokens().client().id());
    cli.expect(2, admin + mistyped + bridge.asAdmin, "wrong checksum");
    cli.expect(2, admin + Address.ZERO + bridge.asAdmin, "zero address");
    cli.expect(2, admin + next + " --at 31337" + bridge.asAdmin, "the family algorand");
    cli.expect(2, guardian + " --contract Inbox" + bridge.asAdmin, "omit --contract");
    cli.expect(1, admin + own + " --allow-unverified" + bridge.asAdmin, "own applications");
    cli.expect(1, admin + next + bridge.asAdmin, "0 ALGO to spend");

    algod.fund(next, 1_000_000);
    cli.expect(1, admin + next + bridge.asAdmin, "does not show that it can act");
    admin += "--allow-unverified ";
    cli.expect(1, admin + next + asNext, "must run this command");
    cli.expect(0, admin + next + bridge.asAdmin, "Permanent: ", "remains the guardian");
    cli.expect(1, guardian + bridge.asAdmin, "its administrator " + next);
    cli.expect(0, guardian + asNext);

    cli.expect(0, "role show", "administrator: " + next, "guardian: " + next, "chain 31337");
    cli.expect(1, "pause --at 4160" + bridge.asAdmin, "the guardian of chain 4160 is " + next);
    cli.expect(0, "pause --at 4160" + asNext, "is paused until");
  }
}
