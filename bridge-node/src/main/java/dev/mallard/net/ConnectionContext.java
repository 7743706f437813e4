package dev.mallard.net;

import java.util.function.Consumer;

/** The services, limits and memory budgets that all peers and connections of a node share. */
record ConnectionContext(
    Handshake handshake,
    PeerTable peers,
    AddressBook contacts,
    ContactGossip gossip,
    Consumer<Runnable> blocking,
    Consumer<KnownPeer> onDiscoveryConnection,
    NetLimits limits,
    PeerListener listener,
    TrafficCounter traffic,
    GlobalRateLimit currentValidatorRate,
    GlobalRateLimit formerValidatorRate,
    SendBudget sendBudget,
    ReceiveBudget receiveBudget,
    PartialFrameBudget partialFrames) {}
