<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Attempts\Delivery;
use Pogod\Laravel\Node;
use Pogod\Laravel\PogodException;
use Pogod\Native\ReservingSource;
use Pogod\Remote\QueueList;

/**
 * The source of a queue connection in a PHP with pogo.so.
 *
 * @internal
 */
final class Reservations extends Rounds
{
    /** How often it asks again after another worker was quicker. */
    private const LOST_RACES = 20;

    public function __construct(private readonly ReservingSource $source, ?float $blockFor)
    {
        parent::__construct($blockFor);
        PogodException::unlessExtensionIsLoaded();
    }

    protected function ask(string $queue): ?Delivery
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

    protected function waitFor(array $queues, float $seconds): bool
    {
        return $this->source->await($queues, $seconds);
    }
}
