<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use Pogod\Laravel\PogodException;
use Pogod\Node\Code;
use Pogod\Node\Lease;

/**
 * A worker's hold on one delivery. It ends with the first outcome that the node is told.
 *
 * @internal
 */
final class Hold
{
    private bool $settling = false;

    /** @param Lease|null $lease null for a job that was not delivered */
    public function __construct(private readonly string $job, private ?Lease $lease)
    {
    }

    /** Null once it has ended. */
    public function lease(): ?Lease
    {
        return $this->lease;
    }

    public function hasEnded(): bool
    {
        return $this->lease === null;
    }

    /** True while it waits for the node to take the outcome. */
    public function isSettling(): bool
    {
        return $this->settling;
    }

    /** False: the job was cancelled, or is another's. */
    public function touch(int $seconds): bool
    {
        return $this->lease?->touch($seconds) === Code::ACCEPTED;
    }

    /**
     * A refusal is reported and not thrown: Laravel would take it for an error of the job.
     *
     * @param Closure(Lease): int $call
     */
    public function settle(Closure $call): void
    {
        if ($this->lease === null) {
            return;
        }

        $queue = $this->lease->queue;
        $code = $this->whileSettling($call);
        $this->lease = null;

        if ($code !== Code::ACCEPTED) {
            report(new PogodException(
                "pogod did not take the outcome of job $this->job of [$queue], code $code: "
                . 'its time was up, its node was lost, or the cluster did not answer in time. '
                . 'The outcome may still take effect, or the job may be delivered again.',
                $code,
            ));
        }
    }

    /** @param Closure(): bool $suspend tells the node of a sleep or a wait; false: the lease goes on */
    public function suspend(Closure $suspend): bool
    {
        $isSettled = $this->whileSettling($suspend);
        if ($isSettled) {
            $this->lease = null;
        }

        return $isSettled;
    }

    private function whileSettling(Closure $call): mixed
    {
        $this->settling = true;
        try {
            return $call($this->lease);
        } finally {
            $this->settling = false;
        }
    }
}
