<?php

declare(strict_types=1);

namespace Pogod\Attempts;

/**
 * A source that can end a worker's sleep when a job comes.
 *
 * @internal
 */
interface WaitingSource extends Source
{
    /** The most queues of one wait. */
    public const MOST_QUEUES = 64;

    /** The seconds of a wait that has left out some queues, because those need their turn. */
    public const WAIT_FOR_SOME = 1.0;

    /**
     * Waits until one of the queues has a job, and begins no attempt. Any signal ends the wait.
     *
     * @param non-empty-list<string> $queues
     *
     * @return bool false: it cannot wait, so the worker is to sleep
     */
    public function await(array $queues, float $seconds): bool;
}
