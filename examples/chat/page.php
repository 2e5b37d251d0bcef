<?php
// A chat room on one page. The browser speaks the Pusher protocol by itself, so that the example needs no
// package; an application has pusher-js or Laravel Echo for what is in the class Room below.
declare(strict_types=1);
require __DIR__ . '/room.php';

function page(): void
{
    if ($_SERVER['REQUEST_METHOD'] !== 'POST') {
        document();
        return;
    }
    header('Content-Type: application/json');
    $name = trim(mb_substr((string) ($_POST['name'] ?? ''), 0, 30));
    // A form of another site cannot send this header.
    if (($_SERVER['HTTP_X_REQUESTED_WITH'] ?? '') !== 'chat' || $name === '') {
        http_response_code(403);
        echo '{"ok":false,"message":"send the header X-Requested-With: chat, and a name"}';
        return;
    }
    echo match (parse_url($_SERVER['REQUEST_URI'], PHP_URL_PATH)) {
        '/auth' => authorize((string) ($_POST['socket_id'] ?? ''), $name),
        '/say' => json_encode(['ok' => tell('said',
            ['by' => $name, 'text' => mb_substr((string) ($_POST['text'] ?? ''), 0, 500)])]),
        '/work' => pogo_queue_push('default', json_encode(['by' => $name])),
        default => '{"ok":false,"message":"there is nothing here"}',
    };
}

/** Signs that the socket may enter the room, as this user. Any name will do here; an application asks its session. */
function authorize(string $socket, string $name): string
{
    $member = json_encode(['user_id' => $name, 'user_info' => ['name' => $name]]);

    return json_encode(['auth' => KEY . ':' . hash_hmac('sha256', "$socket:" . ROOM . ":$member", SECRET),
        'channel_data' => $member]);
}

function document(): void
{
?>
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>chat, pogod</title>
<link rel="icon" href="data:,">
<style>
  :root { color-scheme: light dark; --line: #8884; --soft: #8881; --accent: #4f6ef7;
    font: 16px/1.5 system-ui, sans-serif; }
  body { max-width: 44rem; margin: 0 auto; padding: 2rem 1rem; }
  h1 { font-size: 1.6rem; margin: 0 0 1rem; }
  [hidden] { display: none !important; }
  form { display: flex; gap: .5rem; margin: .6rem 0; }
  input { flex: 1; min-width: 0; }
  input, button { font: inherit; padding: .5rem .8rem; border: 1px solid var(--line); border-radius: .5rem;
    background: var(--soft); color: inherit; }
  button { cursor: pointer; }
  :focus-visible { outline: 2px solid var(--accent); }
  #people, #typing, #state { color: #888; min-height: 1.5em; margin: .2rem 0; }
  #talk { height: 18rem; overflow: auto; padding: .8rem; margin: .6rem 0; border: 1px solid var(--line);
    border-radius: .5rem; }
  #talk p { margin: .2rem 0; overflow-wrap: anywhere; }
  progress { width: 100%; accent-color: var(--accent); }
</style>
<h1>A room</h1>
<form id="enter"><input name="name" aria-label="Your name" placeholder="Your name" maxlength="30"
  required autofocus><button>Enter</button></form>
<p id="state" role="status"></p>
<p id="people"></p>
<div id="talk" role="log" aria-label="What was said"></div>
<p id="typing"></p>
<form id="say" hidden><input name="text" aria-label="Say something" autocomplete="off" maxlength="500"
  required><button>Say</button><button type="button" id="work">Work</button></form>
<div id="jobs"></div>
<script>
const hub = `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/app/<?= KEY ?>?protocol=7`;
const room = '<?= ROOM ?>';
const at = (id) => document.getElementById(id);
let me = '';

async function post(path, fields) {
  const answer = await fetch(path,
    { method: 'POST', headers: { 'X-Requested-With': 'chat' }, body: new URLSearchParams({ name: me, ...fields }) });
  return answer.json();
}

/** One socket that enters the room, and comes back when it was lost. */
class Room {
  constructor(on) {
    this.on = on;
    this.position = {}; // of the last event: the hub sends what came after it
    this.open();
    // A page that is left may be kept for the way back, with its socket.
    addEventListener('pagehide', () => this.socket.close());
  }

  open() {
    this.socket = new WebSocket(hub);
    this.socket.onmessage = async ({ data: text }) => {
      const { event, data, user_id, epoch, serial, pass } = { ...this.position, ...JSON.parse(text) };
      this.position = { epoch, serial, pass };
      const d = typeof data === 'string' ? JSON.parse(data) : data;
      if (event === 'pusher:connection_established') {
        const auth = await post('/auth', { socket_id: d.socket_id });
        this.send('pusher:subscribe', { channel: room, recover: this.position, ...auth });
      } else if (event === 'pusher:ping') {
        this.send('pusher:pong', {});
      } else {
        this.on[event]?.(d, user_id);
      }
    };
    this.socket.onclose = ({ code }) => {
      this.on.lost(code);
      if (code < 4000 || code > 4099) setTimeout(() => this.open(), 1000);
    };
  }

  send(event, data, more) {
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify({ event, data, ...more }));
  }
  whisper(event) { this.send(`client-${event}`, {}, { channel: room }); }
}

const people = new Map();
const show = () => { at('people').textContent = people.size ? `Here: ${[...people.keys()].sort().join(', ')}` : ''; };
const line = (text) => {
  at('talk').append(Object.assign(document.createElement('p'), { textContent: text }));
  at('talk').scrollTop = at('talk').scrollHeight;
};

at('enter').onsubmit = (submit) => {
  submit.preventDefault();
  me = new FormData(submit.target).get('name').trim();
  if (!me) return;
  at('enter').hidden = true;
  let quiet = 0;
  const joined = new Room({
    'pusher_internal:subscription_succeeded': ({ presence }) => {
      people.clear();
      presence.ids.forEach((id) => people.set(id, presence.hash[id]));
      show();
      at('state').textContent = `You are ${me}.`;
      at('say').hidden = false;
      at('say').text.focus();
    },
    'pusher_internal:member_added': ({ user_id, user_info }) => {
      people.set(user_id, user_info);
      show();
      line(`${user_id} has come`);
    },
    'pusher_internal:member_removed': ({ user_id }) => { people.delete(user_id); show(); line(`${user_id} has left`); },
    'pusher:subscription_error': ({ error }) => { at('state').textContent = error; },
    'pusher:missed': () => { // it can come several times for one loss
      const gap = 'Some of what was said may be missing here';
      if (at('talk').lastChild?.textContent !== gap) line(gap);
    },
    'client-typing': (_, who) => {
      at('typing').textContent = `${who} is typing`;
      clearTimeout(quiet);
      quiet = setTimeout(() => { at('typing').textContent = ''; }, 2000);
    },
    said: ({ by, text }) => { at('typing').textContent = ''; line(`${by}: ${text}`); },
    progress: ({ job, by, done }) => {
      const id = `job-${job}`;
      let bar = at(id);
      if (!bar) {
        bar = Object.assign(document.createElement('progress'), { id, max: 100, title: `Work for ${by}` });
        at('jobs').append(bar);
      }
      bar.value = done;
      if (done === 100) { bar.remove(); line(`The work for ${by} is done`); }
    },
    lost: (code) => { at('state').textContent = `The connection was lost (${code}).`; },
  });
  let last = 0;
  at('say').text.oninput = () => { if (Date.now() - last > 1000) { last = Date.now(); joined.whisper('typing'); } };
  at('work').onclick = () => post('/work', {});
};
at('say').onsubmit = async (submit) => {
  submit.preventDefault();
  const field = at('say').text, text = field.value;
  field.value = '';

  const { ok } = await post('/say', { text }).catch(() => ({ ok: false }));
  if (!ok) {
    line(`This may not have been sent: ${text}`);
    field.value ||= text;
  }
};
</script>
<?php
}
