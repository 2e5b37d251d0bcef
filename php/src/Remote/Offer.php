<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;
use Pogod\Http\Api;

/**
 * A job that a node holds for this worker for five seconds.
 *
 * @internal
 */
final class Offer extends NextJob
{
    /** @param array{queue: string, id: string} $said */
    public function __construct(private readonly Poller $poller, private readonly array $said)
    {
        parent::__construct($said['queue'], Clock::now());
    }

    public function begin(?float $timeout): ?Delivery
    {
        Pulse::note(isBusy: true); // before any node knows
        $members = ['worker' => WorkerName::get(), 'renews' => true, 'timeout' => $timeout ?? 0];
        $call = fn (): Reply => $this->poller->cluster->insist($this->path('accept'), $members, expected: 'id');
        $start = Clock::now();
        $answer = Alarm::suspendDuring($call)->answer;
        if ($answer->says('not_held')) {
            return null;
        }
        if (!$answer->isAccepted()) {
            throw new PollFailed($answer->message, $answer->code);
        }
        $attempt = OpenAttempts::begin(new RemoteLease($this->poller, $answer->fields));

        // The lease has run while the job was on its way.
        // @mago-expect analysis:possible-method-access-on-null it was begun with a lease
        if (Clock::now() - $start > self::OLD_AFTER && $attempt->lease->touch() !== Code::ACCEPTED) {
            $attempt->end(Outcome::postpone());

            return null;
        }

        return new Delivery($answer->fields, $attempt);
    }

    /** If that fails, it goes back by itself. */
    public function giveBack(?float $patience): void
    {
        $this->poller->cluster->call($this->path('decline'), [], patience: 0.0);
    }

    private function path(string $verb): string
    {
        return 'queues/' . Api::segment($this->queue) . '/offers/' . Api::segment($this->said['id']) . "/$verb";
    }
}
