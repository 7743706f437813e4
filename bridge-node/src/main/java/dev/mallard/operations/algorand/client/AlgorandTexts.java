package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.internal.algod.BlockHistory;
import dev.mallard.operations.family.model.traits.FamilyTexts;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.family.model.traits.Remedies;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The constant texts of the Algorand family. */
public final class AlgorandTexts {
  public static final String NO_KEY_ROTATION =
      "Algorand's registry cannot move a bond to another key. Run `mallard validator join` with"
          + " the new key's node.toml and a new bond. Once that node validates, or at once if the old"
          + " key has leaked, run `mallard validator leave` with the old node.toml; withdraw the old"
          + " bond after unbonding";

  public static final String NO_AUTHORIZATIONS =
      "Algorand's registry takes no authorizations, because only bonded ALGO counts: the owner"
          + " joins with `mallard validator join --bond ALGO --key OWNER.json`";

  /**
   * A pattern for text that is meant as an Algorand address, which has 58 characters. It is too
   * long for an EVM address, which has 42.
   */
  private static final String ADDRESS = "[A-Za-z0-9]{48,}";

  public static final FamilyTexts ALL =
      new FamilyTexts(
          "Algorand",
          ADDRESS,
          "algod",
          "-app",
          List.of("--rpc-token-file", "--chain-id", "--window-rounds"),
          List.of(
              "Your algod must keep old blocks: " + BlockHistory.REMEDY + ".",
              "Next: mallard validator join --bond ALGO --fund ALGO --key OWNER.json"),
          Optional.of(
              "Use this key on no other Algorand network: a signature made there could get it slashed."),
          Map.of(
              Feature.KEY_ROTATION,
              NO_KEY_ROTATION,
              Feature.AUTHORIZATIONS,
              NO_AUTHORIZATIONS,
              Feature.KEY_REUSE_SEARCH,
              "on Algorand there is no search to skip: omit the option, and use the key on no"
                  + " other Algorand network",
              Feature.FEES_WITHOUT_CHAIN_FILE,
              "its genesis hash is not configured: give the chain's file with --chain",
              Feature.FEE_HISTORY,
              "Algorand keeps no fees by epoch. A share by stake that is unclaimed when the epoch"
                  + " ends passes to the next validator set; fees for deliveries stay, and are"
                  + " shown until they are claimed",
              Feature.RECIPIENT_CALLS,
              "omit --data and --gas",
              Feature.PRINTED_CALLS,
              "use --key, or a wallet in the web UI",
              Feature.RECOVERY,
              "\"After a forgery\" in docs/operate/ALGORAND.md"));

  /** A node's advice for faults of an Algorand network. */
  public static final Remedies REMEDIES =
      Remedies.of(
          "chain.algod-urls",
          "start algod, or correct chain.algod-urls or chain.algod-token-file",
          "check with `goal node status` that algod is synced and the network produces blocks",
          "this chain's administrator must register the current validator set: run"
              + " `mallard council call Outbox.announceReplacement REMOTE`, and after the notice"
              + " `mallard council call Inbox.renewTable REMOTE`",
          "its refund could not be paid, as when its owner has opted out or is frozen, or payouts are"
              + " paused; `mallard release` pays it once that is fixed, or to another account that the owner names");

  private AlgorandTexts() {}
}
