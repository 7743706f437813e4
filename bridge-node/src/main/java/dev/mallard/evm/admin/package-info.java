/**
 * The calls of administrators, councils and guardians: connect, register tokens, pause, recover.
 */
@NullMarked
package dev.mallard.evm.admin;

import org.jspecify.annotations.NullMarked;
