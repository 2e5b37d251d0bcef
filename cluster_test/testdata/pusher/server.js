// The server of an application: Pusher's own SDK, which signs what clients ask for at its port, and publishes and
// asks as a test says on standard input. Each answer is a line of JSON.
//
//   node server.js '{"host":"127.0.0.1","port":8081,"appId":"shop","key":"key","secret":"secret"}'
'use strict';
const http = require('http');
const readline = require('readline');
const Pusher = require('pusher');

const pusher = new Pusher({ ...JSON.parse(process.argv[2]), useTLS: false,
    encryptionMasterKeyBase64: Buffer.alloc(32, 7).toString('base64') });
const say = (answer) => process.stdout.write(JSON.stringify(answer) + '\n');

http.createServer((request, response) => {
  let body = '';
  request.on('data', (some) => { body += some; }).on('end', () => {
    const p = new URLSearchParams(body);
    const [socket, channel, user] = [p.get('socket_id'), p.get('channel_name'), p.get('user')];
    const member = channel?.startsWith('presence-')
        ? { user_id: user, user_info: { name: user.toUpperCase() } } : undefined;
    const signed = channel === null
      ? pusher.authenticateUser(socket, { id: user, watchlist: ['ada', 'bob'] })
      : pusher.authorizeChannel(socket, channel, member);
    response.end(JSON.stringify(signed));
  });
}).listen(0, '127.0.0.1', function () { say({ port: this.address().port }); });

// The SDK's own check of a webhook, in the form of its other answers.
pusher.checkWebhook = (headers, rawBody) => {
  const hook = pusher.webhook({ headers, rawBody });
  return { status: hook.isValid() ? 200 : 401, text: () => (hook.isValid() ? JSON.stringify(hook.getEvents()) : '') };
};

readline.createInterface({ input: process.stdin }).on('line', async (line) => {
  const [method, ...args] = JSON.parse(line);
  try {
    const response = await pusher[method](...args);
    say({ status: response.status, body: await response.text() });
  } catch (e) {
    say({ status: e.status ?? 0, body: e.body ?? e.message });
  }
}).on('close', () => process.exit(0));
