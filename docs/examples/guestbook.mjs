// Two guest books on two chains: one writes into the other, hears that it arrived, asks for its pages, and is refused once.
// docs/integrate/DAPPS.md explains it.
//
//   node guestbook.mjs a.toml b.toml    the two chains of a bridge, as `mallard deploy` or `mallard testnet up` described them
//
// The account of PHRASE pays, on both chains. Without it, it is one that every development chain funds.
import { compile, log, openChains } from './chains.mjs';

const [here, there] = await openChains();
const compiled = compile('Guestbook');
const ours = await here.deploy(compiled, here.outbox);
const theirs = await there.deploy(compiled, there.outbox);
await (await ours.meet(there.id, theirs)).wait();
await (await theirs.meet(here.id, ours)).wait();
log('two guest books know each other');

async function write(text) {
  const price = await ours.price(there.id, text);
  const transaction = await ours.write(there.id, text, { value: 2n * price }); // what is over comes back
  await transaction.wait();
  log(`wrote "${text}" on chain ${here.id}`);
}

await write('hello');
const written = await there.hear(theirs, 'Written', here.id);
log(`"${written.text}" is on page ${written.page} on chain ${there.id}`);
const arrived = await here.hear(ours, 'Arrived', there.id);
log(`chain ${here.id} knows that it is on page ${arrived.page}: message ${here.id}-${there.id}-${arrived.index}`);

const price = await ours.price(there.id, 'page');
await (await ours.count(there.id, { value: 2n * price })).wait();
const counted = await here.hear(ours, 'Counted', there.id);
log(`asked, the book on chain ${there.id} says that it has ${counted.pages} pages`);

await write(''); // the other book refuses that
const back = await here.hear(ours, 'CameBack', there.id);
const reason = ours.interface.parseError(back.reason)?.name ?? back.reason;
log(`message ${here.id}-${there.id}-${back.index} came back: ${reason}`);
for (const chain of [here, there]) chain.close();
