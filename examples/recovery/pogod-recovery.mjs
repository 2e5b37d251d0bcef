// Makes pusher-js ask pogod for the events that it missed while it was away.
//
//   import recovery from './pogod-recovery.mjs';
//   recovery(pusher); // or Echo.connector.pusher; before it subscribes
//   pusher.subscribe('orders').bind('pusher:missed', loadOrdersAgain);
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
