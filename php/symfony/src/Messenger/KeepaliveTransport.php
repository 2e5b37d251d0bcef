<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Http\Api;
use Pogod\Node\Code;
use Pogod\Remote\Deliveries as RemoteDeliveries;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\TransportException;
use Symfony\Component\Messenger\Transport\Receiver\KeepaliveReceiverInterface;

/**
 * The transport from Symfony 7.2 on.
 *
 * @internal
 */
final class KeepaliveTransport extends Transport implements KeepaliveReceiverInterface
{
    /** Gives the attempt its whole time-out again. */
    public function keepalive(Envelope $envelope, ?int $seconds = null): void
    {
        $delivery = Delivery::of($envelope);
        if ($delivery->id === null || $delivery->settled) {
            return;
        }

        $code = $delivery->timeout === null ? $delivery->lease()->touch() : self::touchOnce($delivery);
        if ($code !== null && $code !== Code::ACCEPTED) {
            throw new TransportException("pogod could not give job $delivery->job more time.", $code);
        }
    }

    /**
     * The usual touch of a remote worker waits a minute for a node, and the handler would stand still meanwhile.
     *
     * @return int|null a Code. Null: no node answers. The lease outlasts an outage, and the next alarm tries again.
     */
    private static function touchOnce(Delivery $delivery): ?int
    {
        $cluster = RemoteDeliveries::find($delivery->queue, $delivery->id)->cluster;
        $path = 'queues/' . Api::segment($delivery->queue) . '/deliveries/' . Api::segment($delivery->id) . '/touch';
        $reply = $cluster->call($path, ['timeout' => $delivery->timeout], patience: 0.0);

        return $reply->isFinal ? $reply->answer->code : null;
    }
}
