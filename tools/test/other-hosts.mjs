/**
 * Other hosts for tests of isolation. `/witness/open` starts a second server on the loopback interface and returns its port, and
 * `/witness/<port>` lists its connections and requests. `/plain/<path>` serves a file as a host without CORS headers does.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';

const contactsByPort = new Map();

async function openWitness() {
  const contacts = [];
  const server = createServer((request, response) => {
    contacts.push(request.url);
    response.writeHead(204, { Connection: 'close' }).end();
  });
  server.on('connection', (socket) => {
    contacts.push('connection');
    socket.unref();
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const port = String(server.address().port);
  contactsByPort.set(port, contacts);
  return port;
}

export async function otherHosts(context, next) {
  const [, route, rest] = /^\/(witness|plain)\/(.*)$/.exec(context.url) ?? [];
  if (route === 'witness') {
    context.set('Cache-Control', 'no-store');
    context.body = rest === 'open' ? await openWitness() : JSON.stringify(contactsByPort.get(rest));
    return;
  }
  if (route) context.url = `/${rest}`;
  await next();
  if (route) context.remove('Access-Control-Allow-Origin');
}
