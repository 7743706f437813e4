package dev.mallard.net;

import java.util.function.Consumer;

/** The services, limits and memory budgets that all peers and connections of a node share. */
record ConnectionContext(
    Greeting greeting,
    PeerTable peers,
    ContactBook contacts,
    ContactGossip gossip,
    Consumer<Runnable> blocking,
    Consumer<PeerLink> onVisit,
    NetLimits limits,
    PeerListener listener,
    TrafficCounter traffic,
    GlobalRateLimit presentRate,
    GlobalRateLimit formerRate,
    SendBudget unsent,
    ReceiveBudget unprocessed,
    UnfinishedFrames unfinished) {}
