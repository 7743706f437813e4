package dev.mallard.operations.algorand.deploy;

import static dev.mallard.operations.algorand.client.AlgorandAccounts.algo;

import dev.mallard.chain.algorand.internal.contracts.CreatedApps;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.algorand.client.AlgodEndpoint;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.client.NetworkProbe;
import dev.mallard.operations.algorand.token.WrappedAssets;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.deploy.Assessment;
import dev.mallard.operations.family.model.deploy.DeployDraft;
import dev.mallard.operations.family.model.deploy.DeployRequest;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.family.model.deploy.RuleText;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans the deployment of the applications on an Algorand network. */
public record AlgorandTarget(AlgodEndpoint node, DeployRequest request, Feedback feedback) {
  /** Fails if the chain cannot be bridged, and reports any warnings. */
  private void requireBridgeable() throws IOException {
    DeploySettings.validate(request, feedback);
    Assessment report = new NetworkProbe(node).run();
    feedback.println(report.headline() + ", genesis hash " + node.genesisHash().toBase64String());
    report.warnings().forEach(warning -> feedback.println("Warning: " + warning + "."));
    if (!report.problems().isEmpty()) {
      throw new IOException(String.join("; ", report.problems()) + ". Nothing was sent");
    }
    for (BridgeAddress token : request.tokens()) {
      long asset = ShortAddresses.applicationId(token).orElseThrow();
      if (!node.hasAsset(asset)) {
        throw new IOException(
            "--token " + asset + " is no asset of this network. Nothing was sent");
      }
    }
  }

  /** Plans a new deployment, or the rest of an interrupted one. */
  public DeployDraft draft(ReadLimit.Read<AccountKey> key) throws IOException {
    requireBridgeable();
    AccountKey administrator = key.run();
    return request.existing().isPresent()
        ? fromFile(administrator, AppDeployment.read(request.file()))
        : withoutFile(administrator);
  }

  private DeployDraft withoutFile(AccountKey key) throws IOException {
    Address admin = AlgorandWallet.requireAddress(key);
    AppSettings settings =
        DeploySettings.apply(
            request, DeploySettings.defaults(request.chain().orElseThrow(), admin));
    AppDeployment deployment = new AppDeployment(node, key, settings, request.file());
    CreatedApps created = deployment.created();

    List<String> permanent =
        new ArrayList<>(RuleText.roles(admin.toString(), settings.guardian().toString()));
    permanent.addAll(DeploySettings.describePermanent(settings));
    permanent.add(
        "the applications cannot be updated or deleted, and the ALGO that they lock is not returned");
    permanent.add(describeWrappedToken(request.listing()));
    List<String> notes = describeEarlierRuns(created);
    notes.add(
        "Note: with this window, connecting a chain locks at least another "
            + algo(
                Deposits.STREAM
                    + Deposits.source(settings.pagesMin())
                    + WrappedAssets.FIRST_SLOTS * Deposits.RECORD)
            + ".");
    return new DeployDraft(
        settings.chain(),
        permanent,
        DeploySettings.describeSafeguards(settings),
        notes,
        Optional.empty(),
        deployment.plan(created, request.rpc(), request.listing(), request.tokens()));
  }

  private static String describeWrappedToken(ChainListing listing) {
    return RuleText.wrappedToken(
        TokenMetadata.fit(listing.nativeName().or(listing::nativeSymbol).orElse("Algo")),
        listing.nativeSymbol().orElse(AlgorandChain.ALGO.label()),
        false);
  }

  private static List<String> describeEarlierRuns(CreatedApps created) {
    List<String> notes = new ArrayList<>();
    if (!created.adopted().isEmpty()) {
      notes.add("Resuming an interrupted run, with its applications " + created.adopted() + ".");
    }
    if (!created.unused().isEmpty()) {
      notes.add(
          ("Warning: an interrupted run left the applications " + created.unused())
              + " with other settings or programs. They stay unused, unless you repeat that run"
              + " with its options and release.");
    }
    if (!created.completed().isEmpty()) {
      notes.add(
          "Warning: this account has already deployed this chain id, with the Outbox "
              + created.completed().getLast()
              + ". This is a separate bridge.");
    }
    return notes;
  }

  private DeployDraft fromFile(AccountKey key, AlgorandChainFile existing) throws IOException {
    AppSettings settings = AppDeployment.deployedSettings(node, existing, request.file());
    DeploySettings.requireUnchanged(settings, DeploySettings.apply(request, settings));
    AlgorandChainFile withRpc =
        request.isRpcPrivate() ? existing.withPrivateRpc(request.rpc()) : existing;
    AlgorandChainFile file =
        withRpc.with(request.listing().over(withRpc.listing())).withTokens(request.tokens());
    List<String> notes = new ArrayList<>();
    if (!file.tokens().equals(existing.tokens())) {
      notes.add(
          request.file()
              + " lists more assets now: `mallard connect` or `mallard token add` registers them.");
    }
    return new DeployDraft(
        file.id(),
        List.of(),
        List.of(),
        notes,
        Optional.of(file),
        new AppDeployment(node, key, settings, request.file()).planCompletion(file.apps()));
  }
}
