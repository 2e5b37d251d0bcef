<?php

declare(strict_types=1);

namespace Pogod\Move;

use DateTimeImmutable;
use Generator;
use RuntimeException;

/**
 * Takes jobs out of pogod while their queue is paused. It writes a page of them to the other queue together with a
 * receipt, deletes them in pogod, and forgets the receipt. After a kill the queue is still paused, and the receipt says
 * which jobs are still to be deleted.
 *
 * @internal
 */
final class Out implements Direction
{
    /** @param bool $isForced whether to end the pause of a move to another place, whose jobs may then run twice */
    public function __construct(
        private readonly Route $route,
        private readonly Tally $tally,
        private readonly Lock $lock,
        private readonly bool $isForced,
    ) {
    }

    public function count(): int
    {
        $figures = $this->route->pogod->figures();

        return $figures['pending'] + $figures['delayed'] + $figures['failed'];
    }

    public function noteHeld(): void
    {
        $this->tally->running = $this->route->pogod->figures()['reserved'];
    }

    public function rehearse(): void
    {
        foreach ($this->route->pogod->pages() as $page) {
            $this->tally->moved += count($this->export($page));
        }
    }

    public function recover(): void
    {
        $receipt = $this->route->store->receipt($this->route->other);
        if ($receipt !== null) {
            $this->deleteInPogod($receipt);
        }

        $place = $this->route->pogod->pause->place();
        if (!in_array($place, [null, $this->place()], true) && !$this->isForced) {
            throw new RuntimeException("A move of {$this->route->pogod->name} to $place is half done. Repeat that move "
                . 'first. With --force, up to ' . Chunk::MOST_JOBS . ' jobs may run in both places.');
        }
        $this->route->pogod->pause->end();
    }

    public function move(): Generator
    {
        $pogod = $this->route->pogod;
        if ($pogod->figures()['reserved'] === 0 && !$this->hasJobsThatMove()) {
            return;
        }

        // If the lock has run out since this pass began, another mover may have left something half done.
        $this->lock->keep();
        $this->recover();

        $pogod->pause->begin($this->place());
        while ($running = $pogod->figures()['reserved']) { // they may be released, and then wait too
            yield "$pogod->name is paused, and $running of its jobs still run.";
            usleep(100_000);
        }

        // A job that becomes due changes its list, and may be missed once.
        do {
            $before = $this->tally->moved;
            $this->tally->staying = [];
            foreach ($pogod->pages() as $page) {
                $this->send($page);
                yield '';
            }
        } while ($this->tally->moved > $before);
    }

    private function place(): string
    {
        return "{$this->route->other} in {$this->route->store->place()}";
    }

    /** If none moves, the tally has all that stay. */
    private function hasJobsThatMove(): bool
    {
        foreach ($this->route->pogod->pages() as $page) {
            if ($this->export(array_filter($page, $this->isInTurn(...))) !== []) {
                return true;
            }
        }

        return false;
    }

    /** @param list<array<string, mixed>> $page */
    private function send(array $page): void
    {
        $page = array_filter($page, $this->isInTurn(...));
        $jobs = $this->export($page);
        if ($jobs === []) {
            return;
        }

        $gone = [];
        foreach ($jobs as $index => $job) {
            $own = [$this->route->pogod->name, $job->id, NodeQueue::versionOf($page[$index])];
            array_push($gone, $own, ...$this->route->payloads->twinsOf($page[$index]));
        }
        $receipt = json_encode(['jobs' => count($jobs), 'delete' => $gone], JSON_THROW_ON_ERROR);
        $this->route->store->write($this->route->other, array_values($jobs), $receipt, $this->checkAlone(...));
        $this->deleteInPogod($receipt);
    }

    private function checkAlone(): void
    {
        if (!$this->lock->keep() || !$this->route->pogod->pause->holds()) {
            throw new RuntimeException("The move was held up, or somebody has resumed {$this->route->pogod->name}.");
        }
    }

    private function deleteInPogod(string $receipt): void
    {
        ['jobs' => $count, 'delete' => $gone] = json_decode($receipt, true, flags: JSON_THROW_ON_ERROR);
        foreach ($gone as $job) {
            [$queue, $id, $version] = $job + [2 => null];
            $this->tally->doubled += (int) !$this->route->pogod->delete($queue, $id, $version);
        }

        $this->route->store->forgetReceipt($this->route->other);
        $this->tally->moved += $count;
    }

    /**
     * @param array<int, array<string, mixed>> $page
     *
     * @return array<int, MovedJob> by their places in the page, without those that stay, which it notes
     */
    private function export(array $page): array
    {
        $jobs = [];
        foreach ($page as $index => $listed) {
            try {
                if ($listed['step_count'] > 0 || $listed['awaits'] !== null) {
                    throw new Unfit('it has steps, which only pogod can run');
                }
                if ($this->isChild($listed)) {
                    throw new Unfit('it is a child, whose parent needs it in pogod');
                }
                $payload = $this->route->payloads->export($listed);
                $jobs[$index] = new MovedJob($listed['id'], $payload, $this->schedule($listed));
            } catch (Unfit $e) {
                $this->stays($listed, $e->getMessage());
            }
        }

        return $jobs;
    }

    /**
     * A successor has the newer payload, and must run later. So it stays until its predecessor has gone.
     *
     * @param array<string, mixed> $listed
     */
    private function isInTurn(array $listed): bool
    {
        $waits = isset($listed['predecessor']) && $this->route->pogod->unfinished($listed['predecessor']) !== null;
        if ($waits) {
            $this->stays($listed, 'it waits for the end of a job that stays');
        }

        return !$waits;
    }

    /**
     * Says when a job is due in the other queue. One that waits for a paused name or a predecessor has no time of its
     * own, and goes as a ready one. But no job overtakes the retry of one that has had its unique key.
     *
     * @param array<string, mixed> $listed
     */
    private function schedule(array $listed): float
    {
        $time = $listed['state'] === 'delayed' ? $listed['due_at'] : null;
        $dueAt = $time === null ? 0.0 : (float) (new DateTimeImmutable($time))->format('U.u');
        $key = $listed['unique_key'] ?? null;
        if ($key === null) {
            return $dueAt;
        }
        if ($time === null || empty($listed['history'])) {
            return max($dueAt, $this->tally->earliest[$key] ?? 0.0);
        }

        $this->tally->earliest[$key] = $dueAt + 1; // the other queues count in seconds

        return $dueAt;
    }

    /** @param array<string, mixed> $listed */
    private function stays(array $listed, string $why): void
    {
        $this->tally->stays($why, trim("{$listed['name']} {$listed['id']}"));
    }

    /** @param array<string, mixed> $listed it may stand for a failed child, which its parent would push again */
    private function isChild(array $listed): bool
    {
        // @mago-expect analysis:too-few-arguments the array has the arguments
        $isChild = fn (array $twin): bool => $this->route->pogod->isChild(...$twin);

        return isset($listed['parent']) || array_filter($this->route->payloads->twinsOf($listed), $isChild) !== [];
    }
}
