<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Closure;
use Pogod\Steps\Journal;
use Pogod\Steps\NodeJournal;
use Pogod\Steps\Suspended;
use Pogod\Symfony\Messenger\Delivery;
use Pogod\Symfony\Messenger\Queue;

/**
 * Leaves the handler at a sleep or a wait, but tells pogod only in suspend(). So the job is still this worker's while
 * the other handlers and the middleware finish, and their failure is still its failure.
 *
 * @internal
 */
final class DeferringJournal implements Journal
{
    private readonly NodeJournal $node;
    private ?Closure $deferred = null;

    public function __construct(private readonly Delivery $delivery)
    {
        $this->node = new NodeJournal($delivery->queue, $delivery->id);
    }

    public function step(string $name, callable $work): string
    {
        return $this->node->step($name, $work);
    }

    public function sleep(string $name, float $seconds): void
    {
        if (!$this->node->hasEnded('sleep', $name)) {
            $this->defer("sleep \"$name\"", fn () => $this->node->sleep($name, $seconds));
        }
    }

    public function waitFor(string $name, ?float $timeout): ?string
    {
        $wait = fn (): ?string => $this->node->waitFor($name, $timeout);

        return $this->node->hasEnded('signal', $name) ? $wait() : $this->defer("signal \"$name\"", $wait);
    }

    /** Settles the delivery by the sleep or the wait, and returns pogod's code. */
    public function suspend(): int
    {
        try {
            ($this->deferred)();
        } catch (Suspended $e) {
            return $e->isLost ? Queue::FAILED : Queue::ACCEPTED;
        }

        // The signal has come meanwhile, but the handler is left already.
        return pogo_queue_postpone($this->delivery->queue, $this->delivery->id, 0.0);
    }

    private function defer(string $what, Closure $call): never
    {
        $this->deferred = $call;

        throw new Suspended("$what: the job goes on later");
    }
}
