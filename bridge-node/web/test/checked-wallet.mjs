import assert from 'node:assert/strict';

/**
 * Wraps a wallet so that every sending request must name its chain and its account. Like MetaMask, the result refuses a
 * request for another chain than its current one.
 */
export function checked(wallet) {
  return {
    async request(request) {
      if (['eth_sendTransaction', 'wallet_sendCalls'].includes(request.method)) {
        const [{ chainId, from }] = request.params;
        const [account] = await wallet.request({ method: 'eth_accounts' });
        assert.match(`${chainId}`, /^0x[1-9a-f][0-9a-f]*$/, 'the request names no chain');
        assert.equal(from?.toLowerCase(), account.toLowerCase());
        if (Number(chainId) !== Number(await wallet.request({ method: 'eth_chainId' })))
          throw Object.assign(new Error('chainId must match the connected chainId'), { code: -32602 });
      }
      return wallet.request(request);
    },
  };
}
