<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Attempts\Delivery;
use Pogod\Attempts\Source;
use Pogod\Laravel\Node;
use Pogod\Laravel\PogodException;
use Pogod\Native\ReservingSource;
use Pogod\Remote\QueueList;

/**
 * The source of a queue connection in a PHP with pogo.so.
 *
 * @internal
 */
final class Reservations implements Source
{
    /** How often it asks again after another worker was quicker. */
    private const LOST_RACES = 20;

    public function __construct(private readonly ReservingSource $source)
    {
        PogodException::unlessExtensionIsLoaded();
    }

    /** Null must mean that no job may run: queue:work then sleeps, stops or turns to a less urgent queue. */
    public function take(string $queue): ?Delivery
    {
        for ($race = 0; $race <= self::LOST_RACES; $race++) {
            if ($delivery = $this->source->take($queue)) {
                return $delivery;
            }

            // That throws without a node, which would look like an empty queue. Every node has the queue "default".
            $isPattern = QueueList::isPattern($queue);
            $status = Node::status($isPattern ? 'default' : $queue)[0];
            if ($isPattern || $status['pending'] === 0 || $status['paused'] || !empty($status['waits_for'])) {
                break;
            }
        }

        return null;
    }
}
