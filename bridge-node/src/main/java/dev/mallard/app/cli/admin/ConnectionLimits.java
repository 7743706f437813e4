package dev.mallard.app.cli.admin;

import dev.mallard.evm.admin.AdminChange;
import dev.mallard.evm.admin.BridgedAsset;
import dev.mallard.evm.admin.LimitChoice;
import dev.mallard.evm.admin.LimitSetup;
import dev.mallard.evm.admin.TokenSetup;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.WritableChain;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The rate limits that {@code mallard connect} proposes for the tokens of both chains. An instance
 * serves one run of the command.
 */
final class ConnectionLimits {
  private final WritableChain left;
  private final WritableChain right;
  private final Map<BridgedAsset, LimitChoice> choices;
  private final LimitSetup setup = new LimitSetup();

  /**
   * Matches the rate limit options to both chains' tokens, so that an invalid option fails the
   * command before any transaction is sent.
   */
  ConnectionLimits(WritableChain left, WritableChain right, LimitOptions options)
      throws IOException {
    this.left = left;
    this.right = right;
    List<BridgedAsset> assets = new ArrayList<>(BridgedAsset.listed(left, right));
    assets.addAll(BridgedAsset.listed(right, left));
    this.choices = options.choose(assets);
  }

  /**
   * Determines which token rate limits have never been set, chooses their values, and prints notes
   * about them. A native token's default limit depends on the validators' total stake, so both
   * chains must have begun their first epoch.
   */
  void plan(PrintWriter out) throws IOException {
    for (var choice : choices.entrySet()) {
      BridgedAsset asset = choice.getKey();
      setup.add(asset, asset.origin().equals(left) ? right : left, choice.getValue());
    }
    setup.notes().forEach(out::println);
  }

  List<AdminChange> on(WritableChain chain) {
    return setup.changesOn(chain);
  }

  /**
   * Prints each planned token rate limit that is not set yet, with the command that sets it. Skips
   * a chain whose TokenBridge is not connected to the other chain's yet.
   */
  void warnOfMissing(PrintWriter out) throws IOException {
    for (WritableChain chain : List.of(left, right)) {
      if (!TokenSetup.isConnected(chain, chain.equals(left) ? right : left)) {
        continue;
      }
      for (AdminChange change : on(chain)) {
        if (!change.isDone()) {
          out.println(
              "Still to do on " + ChainText.label(chain.file()) + ": " + change.description());
          out.println("  Next: its administrator or council runs `mallard token add` for it.");
        }
      }
    }
  }
}
