package dev.mallard.cli.admin;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code mallard token opt-in}: opts an Algorand account in to one of the bridge's assets, so that
 * it can hold that asset.
 */
@Command(
    name = "opt-in",
    description =
        "Let your Algorand account receive one of the bridge's assets. This raises its minimum balance by 0.1 ALGO.")
final class TokenOptInCommand extends BaseCommand {
  private static final String TOKEN = "TOKEN";

  private final TokenChoice choice = new TokenChoice(this);

  @Parameters(
      paramLabel = TOKEN,
      description = "An asset's id, a symbol, or the token's address on an EVM chain.")
  private String token = "";

  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "The name or ID of the account's chain (default: the only one that has opt-ins).")
  private @Nullable Long at;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    List<ChainDescriptor> chains = bridge.findDescriptors();
    ChainDescriptor chain = chain(chains);
    Family family = Families.of(chain);
    Deployment deployment = openChains().open(chain);

    BridgeAddress asset = choice.registeredOn(TOKEN, token, deployment, chains);
    require(
        !asset.equals(BridgeAddress.ZERO),
        TokenText.label(deployment, asset)
            + " needs no opt-in; name another chain's native token by its symbol");
    AccountKey key = options.openAccount(bridge.testUserKeystore());
    Execution result = options.executor().execute(deployment.as(key).tokenBridge().optIn(asset));
    return result.isDone()
        ? done(
            "Account "
                + family.requireAccountOf(key).text()
                + " has opted in to "
                + TokenText.label(deployment, asset)
                + ".")
        : ExitCode.of(result);
  }

  private ChainDescriptor chain(List<ChainDescriptor> chains) throws IOException {
    if (chains.isEmpty()) {
      throw new IOException("no chain file was found: name one with --chain");
    }
    List<ChainDescriptor> named = at == null ? chains : List.of(choice.chain("--at", at, chains));
    List<ChainDescriptor> candidates =
        named.stream().filter(chain -> refusal(chain).isEmpty()).toList();
    if (candidates.isEmpty()) {
      throw usageError(
          "accounts on "
              + (at == null ? "these chains" : chainLabel(at))
              + " "
              + refusal(named.getFirst()).orElseThrow());
    }
    require(
        candidates.size() == 1,
        "name the account's chain with --at: one of "
            + candidates.stream().map(ChainDescriptor::id).toList());
    return candidates.getFirst();
  }

  private static Optional<String> refusal(ChainDescriptor chain) {
    return Families.of(chain).traits().texts().whyUnsupported(Feature.OPT_IN);
  }
}
