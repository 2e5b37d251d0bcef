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

    private readonly ReservingSource $source;
    private readonly ReservingSource $ofRounds;

    /** @var array<string> the queues that this round has not asked the node for */
    private array $passedOver = [];

    /** @param mixed $workAhead the connection's work_ahead */
    public function __construct(?float $blockFor, mixed $workAhead)
    {
        parent::__construct($blockFor);
        $this->source = new ReservingSource();
        $this->ofRounds = new ReservingSource($workAhead);
        PogodException::unlessExtensionIsLoaded();
    }

    /** A worker may stop after a round without a job. So each queue that was passed over is asked before that. */
    protected function ask(string $queue): ?Delivery
    {
        $source = $this->timeout === null ? $this->source : $this->ofRounds;
        $delivery = $this->reserve($source, $queue);
        if ($source->hasPassedOver) {
            $this->passedOver[$queue] = $queue;

            return null;
        }

        foreach ($this->timeout === null ? [] : $this->passedOver as $earlier) {
            $delivery ??= $this->reserve($source, $earlier);
        }
        $this->passedOver = [];

        return $delivery;
    }

    protected function waitFor(array $queues, float $seconds): bool
    {
        $this->passedOver = [];

        return $this->source->await($queues, $seconds);
    }

    private function reserve(ReservingSource $source, string $queue): ?Delivery
    {
        for ($race = 0; $race <= self::LOST_RACES; $race++) {
            $delivery = $source->take($queue);
            if ($delivery !== null || $source->hasPassedOver) {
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
