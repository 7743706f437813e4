/** Tests everything that reads a chain against single wrong responses. */
package dev.mallard.testnet.responses;
