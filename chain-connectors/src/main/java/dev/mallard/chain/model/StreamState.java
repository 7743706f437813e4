package dev.mallard.chain.model;

import dev.mallard.stake.Hash32;

/** A stream's entry count and accumulator, as its Outbox stores them at one block. */
public record StreamState(long count, Hash32 acc) {}
