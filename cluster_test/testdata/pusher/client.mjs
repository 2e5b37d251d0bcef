// A client of the hub: pusher-js and Laravel Echo as a page would use them, with the commands of a test on standard
// input and all that happens on standard output, a line of JSON each.
//
//   node client.mjs '{"host":"127.0.0.1","port":8081,"key":"key","auth":"http://127.0.0.1:8080/auth","user":"ada"}'
import readline from 'node:readline';
import Pusher from 'pusher-js';
import Echo from 'laravel-echo';
import recovery from '../../../examples/recovery/pogod-recovery.mjs';

const o = JSON.parse(process.argv[2]);
const say = (what, more) => process.stdout.write(JSON.stringify({ what, ...more }) + '\n');

const authorize = { endpoint: o.auth, transport: 'ajax', params: { user: o.user ?? '' } };
const pusher = new Pusher(o.key, {
  cluster: '', wsHost: o.host, wsPort: o.port, forceTLS: false, enabledTransports: ['ws'], disableStats: true,
  channelAuthorization: authorize, userAuthentication: authorize, ...o.options,
});
const echo = new Echo({ broadcaster: 'pusher', client: pusher });

pusher.connection.bind('state_change', ({ current }) =>
    say('state', { state: current, id: pusher.connection.socket_id ?? '' }));
pusher.connection.bind('error', (e) => say('error', { code: e?.data?.code ?? e?.error?.data?.code ?? 0 }));
pusher.connection.bind('message', (m) => m.event === 'pusher:pong' && say('pong'));
pusher.user.bind_global((event, data) => say('for the user', { event, data }));
for (const event of ['online', 'offline']) {
  pusher.user.watchlist.bind(event, ({ user_ids }) => say('watched', { event, data: user_ids }));
}

const commands = {
  subscribe(name) {
    const channel = pusher.subscribe(name);
    channel.bind('pusher:subscription_succeeded', ({ count }) => say('subscribed', { channel: name, data: count }));
    channel.bind('pusher:subscription_error', (e) => say('refused', { channel: name, code: e.status }));
    channel.bind('client-moved', (data, { user_id }) => say('sender', { channel: name, id: user_id }));
        // others are not told
    channel.bind_global((event, data) => {
      if (!event.startsWith('pusher:subscription_') || event === 'pusher:subscription_count') {
        say('event', { channel: name, event, data });
      }
    });
  },
  unsubscribe(name) {
    pusher.unsubscribe(name);
    say('unsubscribed', { channel: name });
  },
  trigger(channel, event, ...data) { pusher.channel(channel).trigger(event, JSON.parse(data.join(' '))); },
  recovery() { recovery(pusher); },
  // A handler with a bug. A browser logs the error and keeps the socket.
  throwOn(channel, event) {
    const { transport } = pusher.connection.connection;
    const onMessage = transport.onMessage.bind(transport);
    transport.onMessage = (message) => { try { onMessage(message); } catch { say('thrown'); } };
    const handler = () => { pusher.channel(channel).unbind(event, handler); throw new Error('a bug'); };
    pusher.channel(channel).bind(event, handler);
    say('bound');
  },
  disconnect() { pusher.disconnect(); },
  connect() { pusher.connect(); },
  signin() { pusher.signin(); },
  // With Laravel Echo.
  join(room) {
    echo.join(room)
      .here((users) => say('here', { channel: room, data: users.map((u) => u.name) }))
      .joining((u) => say('joining', { channel: room, data: u.name }))
      .leaving((u) => say('leaving', { channel: room, data: u.name }))
      .listenForWhisper('typing', (data) => say('whisper', { channel: room, data }))
      .listen('.told', (data) => say('listen', { channel: room, data }));
  },
  whisper(room) { echo.join(room).whisper('typing', { by: o.user }); },
  leave(room) { echo.leave(room); },
};
readline.createInterface({ input: process.stdin }).on('line', (line) => {
  const [name, ...rest] = line.split(' ');
  commands[name](...rest);
}).on('close', () => process.exit(0));
