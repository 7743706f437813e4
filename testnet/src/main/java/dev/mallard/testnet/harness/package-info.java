/**
 * Local test networks of real chains and real bridge node processes. A network keeps all its files
 * in one folder, and leaves no process running when it stops.
 */
@NullMarked
package dev.mallard.testnet.harness;

import org.jspecify.annotations.NullMarked;
