// Makes pusher-js ask pogod for the events that it missed while it was away.
//
//   import recovery from './pogod-recovery.mjs';
//   recovery(pusher); // or Echo.connector.pusher; before it subscribes
//   pusher.subscribe('orders').bind('pusher:missed', loadOrdersAgain);
//
// The protocol, for a client of your own:
//
// 1. Add "recover":{} to the data of pusher:subscribe.
// 2. Remember the last epoch, serial and pass of the channel. They are fields of the frame, like event
//    and data. A frame may have only some of them. Serials rise, but not in steps of one.
// 3. The next time send "recover":{"epoch":"...","serial":7,"pass":"...","socket_id":"..."}, with the id
//    of the old socket. The answer has "recovered":true or false, and the events follow it.
//
// The pass is signed, so clients cannot recover events from before they first subscribed. The exception
// is a client that subscribes during a network partition: it may get earlier events of the other side.
// Members and counts are not replayed: the answer has the current ones.
export default function recovery(pusher) {
  const positions = new Map(); // by channel

  // pusher-js drops fields that it does not know, so read them from its socket.
  // A bind_global handler runs before the page's handlers, which may throw.
  const listen = () => pusher.connection.connection?.transport.bind_global((type, message) => {
    if (type !== 'message') return;
    const { channel, epoch, serial, pass } = JSON.parse(message.data);
    const position = positions.get(channel);
    if (!position) return;
    if (serial !== undefined) position.serial = serial;
    if (epoch) position.epoch = epoch;
    if (pass) Object.assign(position, { pass, socket_id: pusher.connection.socket_id });
  });
  pusher.connection.bind('connected', listen);
  listen();

  const send = pusher.send_event.bind(pusher);
  pusher.send_event = (event, data, channel) => {
    if (event !== 'pusher:subscribe') return send(event, data, channel);
    if (!positions.has(data.channel)) positions.set(data.channel, {});
    return send(event, { ...data, recover: positions.get(data.channel) });
  };

  // A page that unsubscribes does not want the events from then until it subscribes again.
  const unsubscribe = pusher.unsubscribe.bind(pusher);
  pusher.unsubscribe = (channel) => {
    if (!pusher.channel(channel)?.subscriptionPending) positions.delete(channel);
    unsubscribe(channel);
  };
}
