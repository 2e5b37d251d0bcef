<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use Pogod\Laravel\PogodException;

/**
 * A worker's hold on one delivery. It ends with the first outcome that the node is told.
 *
 * @internal
 */
final class Lease
{
    private bool $settling = false;

    /** @param string|null $id null for a job that was not delivered */
    public function __construct(private readonly string $queue, private readonly string $job, private ?string $id)
    {
    }

    /** Null once it has ended. */
    public function id(): ?string
    {
        return $this->id;
    }

    public function hasEnded(): bool
    {
        return $this->id === null;
    }

    /** True while it waits for the node to take the outcome. */
    public function isSettling(): bool
    {
        return $this->settling;
    }

    /** False: the job was cancelled, or is another's. */
    public function touch(int $seconds): bool
    {
        return $this->id !== null && pogo_queue_touch($this->queue, $this->id, $seconds) === Node::ACCEPTED;
    }

    /** A refusal is reported and not thrown: Laravel would take it for an error of the job. */
    public function settle(callable $call, mixed ...$arguments): void
    {
        if ($this->id === null) {
            return;
        }

        $code = $this->whileSettling(fn (): int => $call($this->queue, $this->id, ...$arguments));
        $this->id = null;

        if ($code !== Node::ACCEPTED) {
            report(new PogodException(
                "pogod did not take the outcome of job $this->job of [$this->queue], code $code: "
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
            $this->id = null;
        }

        return $isSettled;
    }

    private function whileSettling(Closure $call): mixed
    {
        $this->settling = true;
        try {
            return $call();
        } finally {
            $this->settling = false;
        }
    }
}
