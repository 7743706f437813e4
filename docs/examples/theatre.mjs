// A theatre on one chain sells its seats for coins of another. Who wants a seat that is taken gets the coins back.
// Takes the same arguments as guestbook.mjs; docs/integrate/DAPPS.md explains it.
import { AbiCoder, dataLength, formatEther, parseEther, ZeroAddress } from 'ethers';
import { compile, log, openChains } from './chains.mjs';

const COIN = ZeroAddress;
const PRICE = parseEther('0.01');
const CALL_GAS = 300_000; // the theatre writes up to two new storage slots, at 110,000 each on Ethereum

const [here, there] = await openChains();
const token = await there.bridge.bridged(here.id, COIN); // what stands there for a coin from here
const theatre = await there.deploy(compile('Theatre'), there.bridge, token, PRICE);
log(`a theatre on chain ${there.id} sells seats for ${formatEther(PRICE)} coins of chain ${here.id}`);

/** Sends the price together with a call; answers with the number of the message that carries both. */
async function buy(seat) {
  const guest = here.wallet.address;
  const data = AbiCoder.defaultAbiCoder().encode(['uint256', 'address'], [seat, guest]);
  const fee = await here.bridge.quote(there.id, CALL_GAS, dataLength(data));
  const value = PRICE + 2n * fee; // what is over comes back
  const transaction = await here.bridge.send(COIN, there.id, theatre, PRICE, 0, CALL_GAS, data, guest, { value });
  const { logs } = await transaction.wait();
  const sent = logs.map((one) => here.bridge.interface.parseLog(one)).find((event) => event?.name === 'TransferSent');
  log(`paid for seat ${seat} on chain ${here.id}: message ${here.id}-${there.id}-${sent.args.index}`);
  return sent.args.index;
}

await buy(7);
const sold = await there.hear(theatre, 'Sold', 7);
log(`seat ${sold.seat} is sold to ${sold.guest}`);

const second = await buy(7);
const failed = await there.hear(there.inbox, 'EntryFailed', here.id, second);
log(`the theatre refused: ${theatre.interface.parseError(failed.reason)?.name ?? failed.reason}`);
const refund = await here.hear(here.bridge, 'TransferRefunded', there.id, second);
log(`${formatEther(refund.amount)} coins are back on chain ${here.id}`);
for (const chain of [here, there]) chain.close();
