<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Closure;
use Pogod\Node\Lease;
use Pogod\Pushes\Succession;
use Throwable;

/**
 * The steps of a delivery in a framework. It leaves the handler at a sleep or a wait, but tells pogod only in
 * suspend(). So the job is still this worker's while its middleware finishes, and holds its locks.
 *
 * @internal
 */
final class DeferringJournal implements Journal
{
    private readonly NodeJournal $node;

    /** The sleep or the wait that the node is yet to be told of. */
    private ?Closure $deferred = null;

    /**
     * @param Succession   $succession    for what a step pushes through an outbox
     * @param Closure|null $beforeKeeping see NodeJournal
     */
    public function __construct(Lease $lease, private readonly Succession $succession, ?Closure $beforeKeeping = null)
    {
        $this->node = new NodeJournal($lease, $beforeKeeping);
    }

    public function step(string $name, callable $work): string
    {
        return $this->node->step($name, fn (): string => $this->succession->during($work));
    }

    public function sleep(string $name, float $seconds): void
    {
        $this->defer('sleep', $name, fn () => $this->node->sleep($name, $seconds));
    }

    public function waitFor(string $name, ?float $timeout): ?string
    {
        return $this->defer('signal', $name, fn (): ?string => $this->node->waitFor($name, $timeout));
    }

    public function hasEnded(string $kind, string $name): bool
    {
        return $this->node->hasEnded($kind, $name);
    }

    public function results(): array
    {
        return $this->node->results();
    }

    /** Whether the handler has left at a sleep or a wait, and the node has not refused that. */
    public function hasDeferred(): bool
    {
        return $this->deferred !== null;
    }

    /**
     * Tells the node. Null: the job is still to be put back, as when its signal has come meanwhile.
     *
     * @throws StepException if the node refuses
     */
    public function suspend(): ?Suspended
    {
        try {
            $this->deferred?->__invoke();
        } catch (Suspended $e) {
            return $e;
        } catch (Throwable $e) {
            $this->deferred = null;

            throw $e;
        }

        return null;
    }

    private function defer(string $kind, string $name, Closure $call): ?string
    {
        if ($this->node->hasEnded($kind, $name)) {
            return $call();
        }

        $this->deferred = $call;

        throw new Suspended("$kind \"$name\": the job goes on later");
    }
}
