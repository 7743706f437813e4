package dev.mallard.testnet.game;

import dev.mallard.keys.BridgeKey;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.node.ValidatorKeys;

/** The game's accounts, in the order of anvil's test accounts. Each is the same on both chains. */
enum Account {
  ADMINISTRATOR(0),
  HOLDER(1),
  GUARDIAN(2),
  /** Takes the steps that are open to any account. */
  VOLUNTEER(3),
  /** Receives the forged payouts, and makes deposits like any holder. */
  FORGER(4),
  /** Pays for the deliveries that no command sends. */
  RELAYER(5),
  /** The key of the validator sets that the forgers invent. */
  FORGED_VALIDATOR(6),
  NEW_VALIDATOR(7),
  OTHER_NEW_VALIDATOR(8);

  private final int index;

  Account(int index) {
    this.index = index;
  }

  BridgeKey key() {
    return ValidatorKeys.ofTestAccount(index).bridge();
  }

  String address() {
    return Accounts.address(index);
  }
}
