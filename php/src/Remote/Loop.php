<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;

/**
 * What a worker's loop tells its Poller.
 *
 * @internal
 */
final class Loop
{
    /** @var list<string> */
    public readonly array $queues;

    /**
     * @param list<string>    $queues       all that it asks for, in its order
     * @param Closure(): bool $stops        while it says so, the worker waits for no job and gets none
     * @param float|null      $timeout      the one that it gives to Poller::take()
     * @param bool            $hasOtherWork it also runs jobs from elsewhere, for which those of pogod must not wait
     * @param Closure|null    $hasSpareTry  says of a delivery's members whether the framework would run its job once
     *                                      more. Null: no code of the application runs between two jobs.
     */
    public function __construct(
        array $queues,
        private readonly Closure $stops,
        private readonly ?float $timeout = null,
        public readonly bool $hasOtherWork = false,
        private readonly ?Closure $hasSpareTry = null,
        private readonly bool $endsWhenEmpty = false,
    ) {
        $this->queues = array_values(array_unique($queues));
    }

    public function stops(): bool
    {
        return ($this->stops)();
    }

    /** Whether it waits for an offer that a silent try may have got. Other work goes first, unless it would end. */
    public function awaitsLostOffer(): bool
    {
        return $this->endsWhenEmpty || !$this->hasOtherWork;
    }

    /** @return list<string> that queue, and those that the worker is sure to ask for next */
    public function queuesFrom(string $queue): array
    {
        $place = array_search($queue, $this->queues, true);

        return $place === false || $this->hasOtherWork ? [$queue] : array_slice($this->queues, $place);
    }

    /**
     * Whether a job may wait in this worker before it begins. It loses an attempt if the worker dies or hangs then.
     *
     * @param array<string, mixed> $delivery
     */
    public function mayHold(array $delivery): bool
    {
        return $this->hasSpareTry === null || (empty($delivery['last_attempt']) && ($this->hasSpareTry)($delivery));
    }

    public function wish(bool $mayAccept): NextJobRequest
    {
        $queues = array_slice($this->queues, 0, Poller::MOST_QUEUES);

        return new NextJobRequest($queues, $mayAccept && !$this->hasOtherWork, $this->timeout);
    }
}
