<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;

/**
 * The job that the last ack has accepted. Unlike an offer, it spends an attempt if it neither begins nor is given back.
 *
 * @internal
 */
final class AcceptedJob extends NextJob
{
    public readonly RemoteLease $lease;

    /**
     * @param array<string, mixed> $message
     * @param float                $since   when that ack was sent
     */
    public function __construct(Poller $poller, private readonly array $message, float $since)
    {
        parent::__construct($message['queue'], $since);
        $this->lease = new RemoteLease($poller, $message);
    }

    /** The ack has named the time-out. */
    public function begin(?float $timeout): Delivery
    {
        return new Delivery($this->message, OpenAttempts::begin($this->lease));
    }

    public function giveBack(?float $patience): void
    {
        $answer = OpenAttempts::add($this->lease)->end(Outcome::giveBack(), $patience);
        if ($answer->says('owed')) {
            error_log("pogod: delivery {$this->lease->id} of queue $this->queue has not begun, and no node has taken "
                . 'it back. It may time out.');
        }
    }
}
