// Follows a message from its first stage to the last. It may be one that is not sent yet.
//
//   node follow.mjs http://127.0.0.1:PORT 31337-31338-1    asks a bridge node
import { connect } from 'mallard-client';

const [node, id] = process.argv.slice(2);
const mallard = await connect(node);
const told = new Set();
let result;
for await (const { stages, status, outcome, reason } of mallard.message(id).stages()) {
  for (const { stage, at } of stages.filter((one) => !told.has(one.stage))) {
    console.log(`${at}  ${stage}`);
    told.add(stage);
  }
  result = reason ? `${outcome}: ${reason} (status ${status})` : status;
}
console.log(result);
