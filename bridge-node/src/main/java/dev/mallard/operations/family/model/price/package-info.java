/**
 * The price of messages, and the cost of deliveries. On every family, a wei is 10^-18 of the native
 * token.
 *
 * <p>The Outbox limits price changes, so that an administrator cannot suddenly make it unaffordable
 * for holders to return wrapped tokens to their origin chain. Once a stream has sent an entry, its
 * price must stay in a range around a centre price, and can change only in limited steps, a day
 * apart. From contracts version 2 on, the range itself can move once in 30 days.
 */
@NullMarked
package dev.mallard.operations.family.model.price;

import org.jspecify.annotations.NullMarked;
