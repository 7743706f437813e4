/** Bounds on rates, log lines and caches. The caller supplies the time ([G-4]). */
@NullMarked
package dev.mallard.limit;

import org.jspecify.annotations.NullMarked;
