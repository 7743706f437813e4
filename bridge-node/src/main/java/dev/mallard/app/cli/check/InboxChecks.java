package dev.mallard.app.cli.check;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Funds;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.Mistake;
import dev.mallard.config.NodeConfig;
import dev.mallard.family.Families;
import dev.mallard.family.Family;
import dev.mallard.family.chain.Currency;
import dev.mallard.family.check.Checks;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The part of {@code mallard check --live} that examines the local contracts. It checks that they
 * match the configuration, that the Inbox has each remote chain's validator set, and that the
 * account that pays for deliveries has enough funds.
 */
record InboxChecks(NodeConfig config, NodeDependencies dependencies) {

  List<CheckRow> run(Optional<BridgeAddress> key) {
    List<CheckRow> rows = new ArrayList<>();
    try (ChainConnector chain = dependencies.connect(config)) {
      if (key.isPresent()) {
        int chains = Math.max(1, config.remotes().size());
        chain
            .funds(key.get(), chains)
            .ifPresent(funds -> rows.add(checkBalance(funds, chain.payee(funds.account()))));
      }
      for (NodeConfig.Remote remote : config.remotes()) {
        rows.addAll(run(chain, remote.id()));
      }
    } catch (IOException unreachable) {
      rows.add(CheckRow.fail("contracts", unreachable, seeEndpoints()));
    }
    return rows;
  }

  private List<CheckRow> run(ChainConnector chain, RsmId source) {
    String part = "chain " + source;
    StreamId incoming = new StreamId(source, config.chain().id());
    List<CheckRow> rows = new ArrayList<>();
    try {
      for (Mistake error : chain.mistakes(incoming.reverse())) {
        rows.add(CheckRow.fail("chain." + error.key(), error.value(), error.remedy()));
      }
      InboxState state = chain.inbox(incoming, chain.heads().finalized().ref());
      rows.add(
          CheckRow.ok(
              part,
              String.format(
                  Locale.ROOT,
                  "the Inbox knows its %d validators of epoch %d, and has accepted %d messages",
                  chain.remoteStakeTable(source, state.epoch()).size(),
                  state.epoch().number(),
                  state.count())));
    } catch (IOException unknown) {
      rows.add(
          CheckRow.fail(
              part,
              unknown,
              checks().isEmpty()
                  ? "fix the reported error, or the id of its [[remote]]"
                  : seeEndpoints()
                      + "; if they are ok, the Inbox does not know chain "
                      + source
                      + (": correct " + checks().orElseThrow().configKey("inbox"))
                      + " or the id of its [[remote]], or wait until the"
                      + " administrators have run `mallard connect`"));
    }
    return rows;
  }

  private CheckRow checkBalance(Funds funds, String payee) {
    String unit = Families.of(config.chain()).map(Family::currency).orElse(Currency.EVM).label();
    return funds.isEnoughFor(Funds.DELIVERIES_MIN)
        ? CheckRow.ok("coins", funds.describe(payee, unit))
        : CheckRow.fail("coins", funds.describe(payee, unit), funds.remedy(payee, unit));
  }

  private String seeEndpoints() {
    return "see the " + checks().map(Checks::endpointName).orElse("rpc") + " checks above";
  }

  private Optional<Checks> checks() {
    return Families.of(config.chain()).map(Family::checks);
  }
}
