// Makes the generated Java wrappers create their ENS resolver on first use. The build runs it:
//
//   node defer-ens.mjs FOLDER
//
// web3j gives each wrapper a resolver with its own OkHttp client, which sets up TLS and parses the system's
// root certificates. A wrapper that is loaded by address never uses it. web3j's generator has no option for this.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const EAGER = /super\((BINARY, contractAddress, web3j, transactionManager, contractGasProvider)\);\s*\}/;

const DEFERRED = `super(null, $1);
    }

    // It has no initializer, because the superclass's constructor may set it.
    private org.web3j.ens.EnsResolver deferredResolver;

    private synchronized org.web3j.ens.EnsResolver resolver() {
        if (deferredResolver == null) {
            deferredResolver = ensResolver != null ? ensResolver : new org.web3j.ens.EnsResolver(web3j);
        }
        return deferredResolver;
    }

    @Override
    protected String resolveContractAddress(String name) {
        return name != null && name.matches("0x[0-9a-fA-F]{40}") ? name : resolver().resolve(name);
    }

    @Override
    public long getSyncThreshold() {
        return resolver().getSyncThreshold();
    }

    @Override
    public void setSyncThreshold(long syncThreshold) {
        resolver().setSyncThreshold(syncThreshold);
    }`;

const folder = process.argv[2];
for (const name of readdirSync(folder).filter((entry) => entry.endsWith('.java'))) {
  const file = join(folder, name);
  const source = readFileSync(file, 'utf8');
  if (!source.includes('deferredResolver')) {
    assert(EAGER.test(source), `${name} lacks the expected constructor: adapt defer-ens.mjs to web3j's generator`);
    writeFileSync(file, source.replace(EAGER, DEFERRED));
  }
}
