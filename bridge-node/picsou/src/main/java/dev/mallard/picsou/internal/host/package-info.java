/** Runs replicas in a real process: their threads, peer network and memory budget. */
@NullMarked
package dev.mallard.picsou.internal.host;

import org.jspecify.annotations.NullMarked;
