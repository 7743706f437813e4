package dev.mallard.evm.account;

import dev.mallard.family.account.Accounts;

/** The EVM operations for balances and payments in the native token. */
public final class EvmAccounts implements Accounts {}
