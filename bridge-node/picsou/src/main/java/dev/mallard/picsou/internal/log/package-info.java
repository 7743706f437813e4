/** Carries an application's log, with one entry in each bundle, in place of a chain's Outbox. */
@NullMarked
package dev.mallard.picsou.internal.log;

import org.jspecify.annotations.NullMarked;
