package dev.mallard.evm.connect;

import dev.mallard.evm.admin.AdminChange;
import dev.mallard.evm.admin.BridgedAsset;
import dev.mallard.evm.admin.ChainConnection;
import dev.mallard.evm.admin.LimitSetup;
import dev.mallard.evm.admin.TokenSetup;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.connect.Dialog;
import dev.mallard.family.connect.LimitChoice;
import dev.mallard.family.connect.TokenLink;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The tokens, rate limits and gateways between two EVM chains. */
final class EvmTokenLink implements TokenLink {
  private final Dialog dialog;
  private final WritableChain left;
  private final WritableChain right;
  private final Map<BridgedAsset, LimitChoice> choices;
  private final LimitSetup setup = new LimitSetup();

  /**
   * Matches the rate limit options to both chains' tokens, so that an invalid option fails the
   * command before any transaction is sent.
   */
  EvmTokenLink(WritableChain left, WritableChain right, TokenLink.Limits options, Dialog dialog)
      throws IOException {
    this.dialog = dialog;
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
  @Override
  public void chooseLimits() throws IOException {
    for (var choice : choices.entrySet()) {
      BridgedAsset asset = choice.getKey();
      setup.add(asset, asset.origin().equals(left) ? right : left, choice.getValue());
    }
    setup.notes().forEach(dialog::println);
  }

  @Override
  public void checkTokens(RsmId chain) throws IOException {
    connection(chain)
        .checkTokens(remote(chain))
        .ifPresent(warning -> dialog.println("Warning: " + warning + "."));
  }

  @Override
  public Plan planBinding(RsmId chain, BigInteger weiPerGas) throws IOException {
    return connection(chain).planBinding(remote(chain), weiPerGas);
  }

  @Override
  public boolean linkGateways(RsmId first) throws IOException {
    return new GatewayLinking(local(first), remote(first), dialog).afterConnect();
  }

  @Override
  public void previewGateways() throws IOException {
    new GatewayLinking(left, right, dialog).preview();
  }

  /**
   * Prints each planned token rate limit that is not set yet, with the command that sets it. Skips
   * a chain whose TokenBridge is not connected to the other chain's yet.
   */
  @Override
  public void warnOfMissingLimits() throws IOException {
    for (WritableChain chain : List.of(left, right)) {
      if (!TokenSetup.isConnected(chain, chain.equals(left) ? right : left)) {
        continue;
      }
      for (AdminChange change : setup.changesOn(chain)) {
        if (!change.isDone()) {
          dialog.println(
              "Still to do on " + ChainText.label(chain.file()) + ": " + change.description());
          dialog.println("  Next: its administrator or council runs `mallard token add` for it.");
        }
      }
    }
  }

  private ChainConnection connection(RsmId chain) {
    return new ChainConnection(local(chain), remote(chain).id(), setup.changesOn(local(chain)));
  }

  private WritableChain local(RsmId chain) {
    return chain.equals(left.id()) ? left : right;
  }

  private WritableChain remote(RsmId chain) {
    return chain.equals(left.id()) ? right : left;
  }
}
