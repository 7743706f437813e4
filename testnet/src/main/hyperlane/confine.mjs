import { Socket } from 'node:net';

/**
 * Makes every other TCP connection of this process fail, before any name lookup. Hyperlane's SDK includes clients of
 * cloud storage and block explorers, which the benchmark must not use.
 * @param {string[]} urls the servers that stay reachable
 */
export function confineTo(urls) {
  const allowed = new Set(urls.map((url) => new URL(url).host));
  Socket.prototype.connect = new Proxy(Socket.prototype.connect, {
    apply(connect, socket, args) {
      // net.connect passes its arguments as one array.
      const { host, port, path } = args.flat()[0];
      if (path || !allowed.has(`${host}:${port}`)) throw new Error(`refused to connect to ${path || `${host}:${port}`}`);
      return Reflect.apply(connect, socket, args);
    },
  });
}
