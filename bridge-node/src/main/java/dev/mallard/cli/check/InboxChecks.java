package dev.mallard.cli.check;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.Funds;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.Mistake;
import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.operations.family.model.traits.FamilyTexts;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The part of {@code mallard check --live} that examines the local contracts. It checks that they
 * match the configuration, that the Inbox has each remote chain's validator set, and that the
 * account that pays for deliveries has enough funds.
 *
 * @param fundWei the balance to which that account is about to be topped up, or zero
 */
record InboxChecks(
    NodeConfig config,
    NodeDependencies dependencies,
    SetupStage stage,
    Currency currency,
    BigInteger fundWei) {

  List<Finding> run(Optional<BridgeAddress> key) {
    List<Finding> rows = new ArrayList<>();
    try (ChainConnector chain = dependencies.connect(config)) {
      if (key.isPresent()) {
        int chains = Math.max(1, config.remotes().size());
        confirmingFailure(() -> chain.funds(key.get(), chains))
            .ifPresent(funds -> rows.add(checkBalance(funds, chain.payee(funds.account()))));
      }
      for (NodeConfig.Remote remote : config.remotes()) {
        for (Finding row : run(chain, remote.id())) {
          rows.add(row.is(Code.INBOX) ? row.titled(chainLabel(remote.id())) : row);
        }
      }
    } catch (IOException unreachable) {
      rows.add(Finding.error(Code.INBOX, "contracts", unreachable, seeEndpoints()));
    }
    return rows;
  }

  private List<Finding> run(ChainConnector chain, RsmId source) {
    String part = "chain " + source;
    StreamId incoming = new StreamId(source, config.chain().id());
    List<Finding> rows = new ArrayList<>();
    boolean areAddressesChecked = false;
    try {
      for (Mistake error : confirmingFailure(() -> chain.mistakes(incoming.reverse()))) {
        rows.add(
            Finding.error(
                Code.CHAIN_SETTING, "chain." + error.key(), error.value(), error.remedy()));
      }
      areAddressesChecked = true;
      InboxState state =
          confirmingFailure(() -> chain.inbox(incoming, chain.heads().finalized().ref()));
      int validators =
          confirmingFailure(() -> chain.remoteStakeTable(source, state.epoch())).size();
      rows.add(
          Finding.ok(
              Code.INBOX,
              part,
              String.format(
                  Locale.ROOT,
                  "the Inbox knows its %s of epoch %d, and has accepted %s",
                  Plural.of(validators, "validator"),
                  state.epoch().number(),
                  Plural.of(state.count(), "message"))));
    } catch (IOException unknown) {
      if (areAddressesChecked
          && (stage.unconnected().contains(source)
              || (stage.isSetup() && awaitsFinality(chain, incoming)))) {
        rows.add(Finding.pending(Code.INBOX, part, SetupStage.AWAITS_CONNECT));
        return rows;
      }
      rows.add(
          Finding.error(
              Code.INBOX,
              part,
              unknown,
              texts().isEmpty()
                  ? "fix the reported error, or the id of its [[remote]]"
                  : seeEndpoints()
                      + "; if they are ok, the Inbox does not know "
                      + chainLabel(source)
                      + (": correct " + texts().orElseThrow().configKey("inbox"))
                      + " or the id of its [[remote]], or wait until the"
                      + " administrators have run `mallard connect`"));
    }
    return rows;
  }

  /**
   * Runs a read, and repeats it once if it fails. The connector does not retry by itself, because a
   * running node simply reads again in its next poll.
   */
  static <T> T confirmingFailure(ReadLimit.Read<T> read) throws IOException {
    try {
      return read.run();
    } catch (IOException _) {
      return read.run();
    }
  }

  /** Returns whether the Inbox has a new stream at a block that is not final yet. */
  private static boolean awaitsFinality(ChainConnector chain, StreamId incoming) {
    try {
      ChainHeads heads = chain.heads();
      return heads.finalized().ref().number() < heads.latest().ref().number()
          && chain.inbox(incoming, heads.latest().ref()).count() == 0;
    } catch (IOException unreadable) {
      return false;
    }
  }

  private Finding checkBalance(Funds funds, String payee) {
    String unit = currency.label();
    Funds toppedUp =
        new Funds(funds.account(), funds.chains(), funds.balance().max(fundWei), funds.delivery());
    if (toppedUp.isEnoughFor(Funds.DELIVERIES_MIN)) {
      return Finding.ok(Code.BALANCE, "coins", funds.describe(payee, unit));
    }
    String remedy = funds.remedy(payee, unit);
    return Finding.error(
        Code.BALANCE,
        "coins",
        funds.describe(payee, unit),
        stage.isSetup() ? "give a higher --fund, or " + remedy : remedy);
  }

  private String seeEndpoints() {
    return "see the " + texts().map(FamilyTexts::endpointName).orElse("rpc") + " checks above";
  }

  private Optional<FamilyTexts> texts() {
    return Families.of(config.chain()).map(family -> family.traits().texts());
  }
}
