<?php

declare(strict_types=1);

namespace Pogod\Tests\Children;

use Closure;
use Fiber;
use PHPUnit\Framework\Assert;
use UnderflowException;

/** One parent of Table. Its child "sibling" completes at once, and "subject" comes to the cell's end. */
final class Cell
{
    private string $name;
    private string $queue;
    private string $parent;

    public function __construct(
        private readonly Table $table,
        private readonly string $childEnd,
        private readonly string $parentEnd,
    ) {
    }

    /** It runs in a fiber, which gives what it waits for, or null for the restore. */
    public function play(int $timeout = 4): void
    {
        $this->name = "$this->childEnd, $this->parentEnd, " . ($this->parentEnd === 'timed out' ? $timeout : 0);
        $this->queue = Family::queueOf($this->name);
        ($this->table->dispatch)($this->name);

        try {
            $this->begin();
            $this->endSubject();
        } catch (UnderflowException) { // on a busy machine, the time-out has come before the subject's end
            $this->play(2 * $timeout);

            return;
        }
        $this->endParent();
    }

    /** @return array<string, array<string, mixed>> */
    public function expected(): array
    {
        [$end, $runs] = $this->firstEnd();
        $gate = Family::hasGate($this->childEnd, $this->parentEnd) ? ['gate' => 'gate'] : [];
        $outcomes = fn (string $end): array => ['sibling' => 'sibling', 'subject' => $end] + $gate;
        $second = $this->parentEnd !== 'retried' || $end === 'subject' ? null : match ($this->childEnd) {
            'failed' => 'subject',
            'expired' => 'cancelled',
            default => 'substitute',
        };

        return [$this->name => [
            'outcomes' => match ($this->parentEnd) {
                'cancelled' => [],
                'timed out' => [[...$outcomes($end), 'gate' => 'cancelled', 'timed out' => true]],
                default => array_map($outcomes, array_filter([$end, $second])),
            },
            'sibling' => 1,
            'subject' => $runs + (int) ($second === 'subject'),
            'substitute' => (int) ($second === 'substitute'),
            'gate' => (int) $this->opensGate(),
        ]];
    }

    /** @return array<string, array<string, mixed>> what all() has given each time, and how often each child has run */
    public function seen(): array
    {
        $seen = ['outcomes' => $this->notes($this->name)];
        foreach (['sibling', 'subject', 'substitute', 'gate'] as $key) {
            $seen[$key] = count($this->notes("$this->name, $key"));
        }

        return [$this->name => $seen];
    }

    /** @return array{string, int} the subject's result or state, and its runs until then */
    private function firstEnd(): array
    {
        return match ($this->childEnd) {
            'done' => ['subject', 1],
            'retried by the framework' => ['subject', 2],
            'retried by hand' => ['subject', 3],
            'failed' => ['failed', 2],
            'expired' => ['failed', 0],
            default => ['cancelled', 0],
        };
    }

    private function opensGate(): bool
    {
        return Family::hasGate($this->childEnd, $this->parentEnd)
            && !in_array($this->parentEnd, ['timed out', 'cancelled']);
    }

    private function begin(): void
    {
        $this->parent = $this->subject()->parent->id;
        if ($this->childEnd !== 'expired' || $this->parentEnd === 'restored') {
            $this->await('the sibling is done', fn (): bool => $this->parent('delayed')?->children->completed > 0);
        }
        while ($this->parentEnd === 'restored' && !$this->table->isRestored) {
            Fiber::suspend();
        }
    }

    private function endSubject(): void
    {
        $client = $this->table->client;
        $id = $this->subject()->id;
        match ($this->childEnd) {
            'expired' => null,
            'deleted' => $client->delete($this->queue, $id),
            'queue cleared' => $client->clear($this->queue),
            'queue removed' => $this->removeQueue(),
            default => $client->signal($this->queue, $id, 'go'),
        };
        if ($this->childEnd === 'retried by hand') {
            $client->retryFailed($this->queue, $this->child('subject', $this->queue, 'failed')->id);
            Fiber::suspend('the next lists');
        }
        if (Family::hasGate($this->childEnd, $this->parentEnd)) {
            $this->await('only the gate is open', fn (): bool => $this->parent('delayed')?->children->open === 1);
        }
    }

    private function removeQueue(): void
    {
        $this->table->client->clear($this->queue);
        $this->table->server->run("pogod queue remove $this->queue");
    }

    private function endParent(): void
    {
        $client = $this->table->client;
        if ($this->parentEnd === 'cancelled') {
            Assert::assertSame(1, $client->delete('default', $this->parent), $this->name);

            return;
        }
        if ($this->opensGate()) {
            $client->signal('default', $this->child('gate', 'default', 'delayed')->id, 'go');
        }

        $this->await('the parent goes on', fn (): array => $this->notes($this->name));
        if ($this->parentEnd === 'retried' && $this->firstEnd()[0] !== 'subject') {
            $client->retryFailed('default', $this->await('it fails', fn (): ?object => $this->parent('failed'))->id);
            if ($this->childEnd === 'expired') { // its retry has no expiry, and its queue no worker
                $client->delete($this->queue, $this->child('subject', $this->queue, 'ready')->id);
            }
            $this->await('its retry goes on', fn (): bool => count($this->notes($this->name)) > 1);
        }
    }

    private function subject(): object
    {
        return $this->child('subject', $this->queue, match (true) {
            $this->childEnd === 'expired' => 'failed',
            $this->queue === 'default' => 'delayed',
            default => 'ready',
        });
    }

    private function child(string $key, string $queue, string $state): object
    {
        $isIt = fn (object $job): bool => ($job->parent->step ?? '') === $this->name && $job->parent->key === $key;
        $find = fn (): mixed => current(array_filter($this->table->jobs($queue, $state), $isIt));

        return $this->await("the $key is $state", $find);
    }

    private function parent(string $state): ?object
    {
        return array_column($this->table->jobs('default', $state), null, 'id')[$this->parent] ?? null;
    }

    private function await(string $what, Closure $condition): mixed
    {
        while (true) {
            $hasTimedOut = $this->parentEnd === 'timed out' && $this->notes($this->name);
            if ($result = $condition()) {
                return $result;
            }
            if ($hasTimedOut) {
                throw new UnderflowException();
            }
            Fiber::suspend("$this->name: $what");
        }
    }

    private function notes(string $name): array
    {
        $lines = explode("\n", $this->table->project->read("$name.notes"), -1);

        return array_map(fn (string $line): mixed => json_decode($line, true), $lines);
    }
}
