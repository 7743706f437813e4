/** Shows a demo's progress, and prints its report as text or JSON. */
@NullMarked
package dev.mallard.testnet.demo.report;

import org.jspecify.annotations.NullMarked;
