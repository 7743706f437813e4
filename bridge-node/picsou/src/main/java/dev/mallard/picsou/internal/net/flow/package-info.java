/** Flow control for the peer network: queues, memory budgets, rate limits, admission and bans. */
@NullMarked
package dev.mallard.picsou.internal.net.flow;

import org.jspecify.annotations.NullMarked;
