package dev.mallard.family.account;

/** A family's operations for balances and payments in the native token. */
public interface Accounts {}
