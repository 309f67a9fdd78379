import { once } from 'node:events';

export const loopback = '127.0.0.1';

/**
 * A plugin that binds the server to one interface. The `hostname` option cannot: @web/dev-server treats both `localhost`
 * and `127.0.0.1` as "all interfaces".
 */
export const listenOn = (host) => ({
  name: 'listen-on',
  async serverStart({ server, config }) {
    if (server.listening) await once(server.close(), 'close');
    await once(server.listen(config.port, host), 'listening');
  },
});
