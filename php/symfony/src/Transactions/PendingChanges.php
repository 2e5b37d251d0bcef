<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Closure;
use Doctrine\ORM\EntityManagerInterface;
use Doctrine\ORM\Event\OnClearEventArgs;
use Doctrine\ORM\Event\PostFlushEventArgs;
use Doctrine\ORM\Events;

/**
 * The changes that the steps of one attempt have left to their handler. Those that it does not flush and commit are
 * lost, because a step that is kept does not run again.
 *
 * @internal
 */
final class PendingChanges
{
    private const EVENTS = [Events::postFlush, Events::onClear];

    /** @var array<string, array{string, string}> the step, and what it has left */
    private array $pending = [];

    /** @var array<string, array{EntityManagerInterface, Writes|null}> those that a flush can still save, by that key */
    private array $flushable = [];

    /** @var array<int, EntityManagerInterface> */
    private array $watched = [];

    public function __construct(private readonly ?UnsavedNote $note)
    {
    }

    /**
     * Takes over what an attempt that has died had left. Nothing can save that.
     *
     * @param Closure(): array<string, mixed> $finished gives the job's steps
     */
    public function inherit(Closure $finished): bool
    {
        $left = $this->note?->read() ?? [];
        foreach ($left === [] ? [] : array_intersect_key($left, $finished()) as $step => $why) {
            $this->pending["$step $why"] = [(string) $step, $why];
        }
        $this->write();

        return $this->pending !== [];
    }

    /** @param Writes|null $writes of the manager's connection, if that has no auto-commit */
    public function awaitFlush(string $step, string $why, EntityManagerInterface $manager, ?Writes $writes): void
    {
        $this->flushable[$this->add($step, $why)] = [$manager, $writes];
        $this->watched[spl_object_id($manager)] = $manager;
        $manager->getEventManager()->addEventListener(self::EVENTS, $this);
    }

    public function awaitCommit(string $step, string $why, Writes $writes): void
    {
        $this->settleAtCommit($this->add($step, $why), $writes);
    }

    public function postFlush(PostFlushEventArgs $event): void
    {
        foreach ($this->take($event) as $key => [, $writes]) {
            if ($writes === null) {
                unset($this->pending[$key]);
            } else {
                $this->settleAtCommit($key, $writes);
            }
        }
        $this->write();
    }

    /** No later flush writes what was cleared. */
    public function onClear(OnClearEventArgs $event): void
    {
        $this->take($event);
    }

    /**
     * Call it when the attempt is over.
     *
     * @return array<string, string> what each step has lost
     */
    public function end(): array
    {
        foreach ($this->watched as $manager) {
            $manager->getEventManager()->removeEventListener(self::EVENTS, $this);
        }

        return array_column($this->pending, 1, 0);
    }

    private function add(string $step, string $why): string
    {
        $key = "$step $why";
        $this->pending[$key] = [$step, $why];
        $this->write();

        return $key;
    }

    private function write(): void
    {
        $this->note?->write(array_column($this->pending, 1, 0));
    }

    private function settleAtCommit(string $key, Writes $writes): void
    {
        $writes->atCommit(function () use ($key): void {
            unset($this->pending[$key]);
            $this->write();
        });
    }

    /**
     * The managers of one connection share their events.
     *
     * @return array<string, array{EntityManagerInterface, Writes|null}> those of the event's manager
     */
    private function take(OnClearEventArgs|PostFlushEventArgs $event): array
    {
        $unit = $event->getObjectManager()->getUnitOfWork();
        $taken = array_filter($this->flushable, static fn (array $one): bool => $one[0]->getUnitOfWork() === $unit);
        $this->flushable = array_diff_key($this->flushable, $taken);

        return $taken;
    }
}
