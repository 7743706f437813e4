/** Tests of networks in which released nodes and current nodes run together. */
package dev.mallard.testnet.upgrade;
