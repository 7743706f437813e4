// The two builds of the contracts, by the EVM version that solc targets, with their folders under target/solidity. Prague added no
// opcode, so that build runs on Cancun too; the Istanbul build serves every older chain.
exports.folders = { prague: '.', istanbul: 'istanbul' };

/**
 * Transient storage came with Cancun. The TokenBridge and the Inbox reset their guards themselves, so plain storage does the
 * same, for more gas.
 * @param {string} evmVersion
 * @param {string} source
 */
exports.sourceFor = (evmVersion, source) =>
  evmVersion === 'prague' ? source : source.replace(/ transient (sending|phase);/, ' $1;');
