package dev.mallard.algorand.account;

import dev.mallard.family.account.Accounts;

/** Algorand's operations for balances and payments in the native token. */
public final class AlgorandAccounts implements Accounts {}
