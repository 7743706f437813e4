/** Interrupts and repeats the commands that send transactions. */
package dev.mallard.testnet.repeat;
