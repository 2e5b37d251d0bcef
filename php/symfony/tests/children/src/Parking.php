<?php

declare(strict_types=1);

namespace App;

use Pogod\Client;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;

/** Pushes the table's children that never run. Their queues have no transport, and no stamp sets an expiry. */
final class Parking implements MiddlewareInterface
{
    public function __construct(private Client $client)
    {
    }

    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        $child = $envelope->getMessage();
        if (!$child instanceof Relative || $child->queue === 'default') {
            return $stack->next()->handle($envelope, $stack);
        }
        $this->client->push($child->queue, $child->name, array_filter(['expires' => $child->expiry]));

        return $envelope;
    }
}
