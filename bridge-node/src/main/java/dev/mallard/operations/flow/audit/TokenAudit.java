package dev.mallard.operations.flow.audit;

import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.AuditReport.InFlight;
import dev.mallard.operations.family.model.audit.AuditReport.Token;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.audit.TokenAccounts.Escrow;
import dev.mallard.operations.family.model.audit.TokenAccounts.Supply;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes and checks the balance sheet of each token that originates on one chain of a connection.
 */
record TokenAudit(
    Snapshot origin,
    Snapshot remote,
    Obligations obligations,
    List<Acknowledgement> acknowledged,
    List<Finding> findings) {
  List<Token> run() throws IOException {
    List<Token> tokens = new ArrayList<>();
    for (BridgeAddress address : obligations.tokensOf(origin.streams().outgoing().source())) {
      Escrow escrow = origin.escrow(address);
      Optional<Supply> supply = remote.supply(address);
      Token token = balanceSheet(address, escrow, supply, escrow.balanceFailure());
      String name = token.symbol() + " of " + origin.deployment().label();
      if (token.origin().hasUnverifiedBalance()) {
        token =
            checkWithoutBalance(
                name, token, balanceSheet(address, escrow, supply, Optional.empty()));
      } else {
        checkBacking(name, token);
      }
      for (String controller : supply.map(Supply::controllers).orElse(List.of())) {
        findings.add(
            AuditCode.WRAPPED_CONTROLLER.error("its wrapped token has " + controller).named(name));
      }
      escrow
          .warnings()
          .forEach(warning -> findings.add(AuditCode.TOKEN_WEAKNESS.warning(warning).named(name)));
      tokens.add(token);
    }
    return tokens;
  }

  /**
   * Checks a token whose balance is unknown, and returns the balance sheet to report. A token
   * cannot be removed from the TokenBridge, so a user may acknowledge the loss of the whole
   * balance.
   *
   * @param lost the balance sheet with a balance of zero
   */
  private Token checkWithoutBalance(String name, Token token, Token lost) {
    String unknown =
        "the TokenBridge's balance is unknown, because "
            + token.origin().balanceFailure().orElseThrow();
    Optional<String> deficit =
        Optional.of(token.unbacked())
            .filter(amount -> amount.signum() > 0)
            .map(amount ->
                "the deficit of " + token.format(amount) + ", which suggests a forged payout");
    if (acknowledged.contains(new Acknowledgement(token.id(), lost.unbacked()))) {
      findings.add(
          AuditCode.BALANCE_UNKNOWN
              .warning(unknown + deficit.map(text -> "; its write-off includes " + text).orElse(""))
              .named(name));
      checkBacking(name, lost);
      return lost;
    }
    findings.add(
        AuditCode.BALANCE_UNKNOWN
            .unverified(
                (unknown + "; it owes " + token.format(token.origin().owed()))
                    + deficit
                        .map(text -> ". A write-off would also have to acknowledge " + text)
                        .orElse(""))
            .named(name));
    // The user may have acknowledged a larger loss than the deficit that the audit can see. That is
    // no mismatch, because the rest may be missing from the TokenBridge's balance, which the token
    // does not report.
    boolean isExplained =
        acknowledged.stream()
            .anyMatch(one ->
                one.token().equals(token.id()) && one.amount().compareTo(token.unbacked()) >= 0);
    if (!isExplained || token.difference().signum() > 0) {
      checkDifference(name, token);
    }
    return token;
  }

  private void checkBacking(String name, Token token) {
    Optional<Acknowledgement> known =
        acknowledged.stream().filter(one -> one.token().equals(token.id())).findFirst();
    known.ifPresent(one -> checkAcknowledged(name, token, one.amount()));
    // An acknowledged shortfall excuses neither an excess in the escrow, nor an escrow that is
    // frozen or destroyed, and so can pay no holder at all.
    if (known.isEmpty() || token.difference().signum() > 0) {
      checkDifference(name, token);
    }
    boolean isUnusable =
        token
            .origin()
            .issuerAction()
            .filter(action -> action != TokenAccounts.IssuerAction.CLAWED_BACK)
            .isPresent();
    if (known.isEmpty() || isUnusable) {
      checkBalance(name, token);
    } else {
      token
          .origin()
          .issuerAction()
          .ifPresent(action ->
              findings.add(AuditCode.ISSUER_ACTION.warning(describe(action)).named(name)));
    }
  }

  /**
   * Compares a token's shortfall with the amount that the user has acknowledged. A smaller
   * shortfall fails too, because the rest of the acknowledged amount could hide a later loss.
   */
  private void checkAcknowledged(String name, Token token, BigInteger expected) {
    BigInteger further = token.unbacked().subtract(expected);
    String amount = token.format(expected);
    String found = "the shortfall is " + token.format(token.unbacked());
    if (further.signum() == 0) {
      findings.add(
          AuditCode.ACKNOWLEDGEMENT
              .warning(
                  "a shortfall of "
                      + amount
                      + " is acknowledged; unless a donor has covered it, the last holders cannot redeem that amount")
              .named(name));
    } else if (further.signum() > 0) {
      findings.add(
          AuditCode.ACKNOWLEDGEMENT
              .error(
                  found
                      + ", a further "
                      + token.format(further)
                      + " beyond the acknowledged "
                      + amount)
              .named(name));
    } else if (obligations.gaps().isEmpty()) {
      findings.add(
          AuditCode.ACKNOWLEDGEMENT
              .error(
                  found
                      + ", less than the acknowledged "
                      + amount
                      + ", which suggests a wrong acknowledgement, a repayment or a destroyed transfer")
              .named(name));
    } else {
      findings.add(
          AuditCode.ACKNOWLEDGEMENT
              .unverified(
                  found
                      + "; the rest of the acknowledged "
                      + amount
                      + " may be in entries that could not be read")
              .named(name));
    }
  }

  /**
   * Reports an escrow that differs from the wrapped supply plus the amounts in flight. Entries that
   * could not be read can explain an excess, but never a deficit.
   */
  private void checkDifference(String name, Token token) {
    int sign = token.difference().signum();
    String amount = token.format(token.difference().abs());
    if (sign < 0) {
      findings.add(
          AuditCode.ESCROW_DEFICIT
              .error(
                  "the escrow is "
                      + amount
                      + " short of the wrapped supply plus the amounts in flight, which suggests a forged"
                      + " payout")
              .named(name));
    } else if (sign > 0 && obligations.gaps().isEmpty()) {
      findings.add(
          AuditCode.ESCROW_EXCESS
              .error(
                  amount
                      + " of the escrow is in excess of the wrapped supply plus the amounts in flight,"
                      + " which suggests a destroyed transfer")
              .named(name));
    } else if (sign > 0) {
      findings.add(
          AuditCode.ESCROW_EXCESS
              .unverified(
                  amount + " of the escrow may be in flight, in entries that could not be read")
              .named(name));
    }
  }

  private void checkBalance(String name, Token token) {
    AuditReport.Origin held = token.origin();
    Optional<String> action = held.issuerAction().map(TokenAudit::describe);
    if (held.shortfall().signum() == 0) {
      action.ifPresent(text ->
          findings.add(AuditCode.ISSUER_ACTION.warning(text + "; nothing is owed").named(name)));
      return;
    }
    findings.add(
        AuditCode.BALANCE_SHORT
            .error(
                action
                        .map(text ->
                            "a shortfall of "
                                + token.format(held.shortfall())
                                + ", because "
                                + text
                                + "; ")
                        .orElse("")
                    + ("the TokenBridge holds " + token.format(held.balance()))
                    + (", and owes " + token.format(held.owed())))
            .named(name));
  }

  private static String describe(TokenAccounts.IssuerAction action) {
    return switch (action) {
      case FROZEN -> "the issuer has frozen the escrow";
      case CLAWED_BACK -> "the issuer has clawed back escrow";
      case DESTROYED -> "the issuer has destroyed the asset";
    };
  }

  private Token balanceSheet(
      BridgeAddress token,
      Escrow escrow,
      Optional<Supply> supply,
      Optional<String> balanceFailure) {
    RsmId home = origin.streams().outgoing().source();
    RsmId other = origin.streams().outgoing().destination();
    Map<InFlight, BigInteger> inFlight = new EnumMap<>(InFlight.class);
    inFlight.putAll(obligations.inFlight(home, token));
    supply.ifPresent(
        wrapped -> inFlight.put(InFlight.DELAYED, obligations.delayed(other, wrapped.address())));
    return new Token(
        supply
            .map(Supply::symbol)
            .or(() -> escrow.asset().map(id -> "asset " + id))
            .orElseGet(token::toHex),
        supply.map(Supply::decimals).orElse(0),
        new AuditReport.Origin(
            home,
            token,
            escrow.asset(),
            escrow.amount(),
            obligations.delayedVoid(home, token),
            obligations.delayed(home, token).add(obligations.delayedElsewhere(home, token)),
            escrow.forOthers(),
            escrow.balance(),
            balanceFailure,
            escrow.limit(),
            escrow.issuerAction()),
        new AuditReport.Wrapped(
            other,
            supply.map(Supply::address),
            supply.flatMap(Supply::asset),
            supply.map(Supply::amount).orElse(BigInteger.ZERO),
            supply.flatMap(Supply::limit)),
        inFlight);
  }
}
