<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Closure;
use Doctrine\ORM\EntityManagerInterface;
use Doctrine\ORM\Event\OnClearEventArgs;
use Doctrine\ORM\Events;
use Doctrine\Persistence\Event\LifecycleEventArgs;
use Doctrine\Persistence\Event\ManagerEventArgs;

/**
 * Takes back the changes of entities that are made from now on, and not flushed. The entities stay managed, because the
 * handler may go on with them.
 *
 * @internal
 */
final class EntityUndo
{
    private const EVENTS = [
        Events::postLoad, Events::preFlush, Events::postFlush, Events::onClear,
        Events::postPersist, Events::postUpdate, Events::postRemove,
    ];
    private const FEW = 100;

    /** @var array<int, EntitySnapshot> by the ids of their objects */
    private array $snapshots;

    /** At so many snapshots, those of detached entities are dropped. */
    private int $tidyAt;

    /** @var array<int, object> */
    private array $insertions;

    /** @var array<int, object> */
    private array $deletions;

    /** @var array<int, object> */
    private array $orphans;

    /** @var array<int, object> */
    private array $clearedCollections;

    /** @var array<int, array<string, mixed>>|null what Doctrine took for stored before a flush that is not done */
    private ?array $beforeFlush;

    /** That flush has written rows. */
    private bool $hasWritten;

    /** @param (Closure(): void)|null $onFlush is called when the try first writes entities */
    public function __construct(private readonly EntityManagerInterface $manager, private ?Closure $onFlush = null)
    {
        $this->remember();
        $manager->getEventManager()->addEventListener(self::EVENTS, $this);
    }

    public function stop(): void
    {
        $this->manager->getEventManager()->removeEventListener(self::EVENTS, $this);
    }

    public function undo(): void
    {
        if (!$this->manager->isOpen()) { // it flushes nothing
            return;
        }

        if ($this->hasWritten) {
            $this->keepFlush();
        } else {
            $this->undoFlush();
        }

        // Unlike remove() and detach(), these do not cascade to entities that the step has not touched.
        $unit = $this->manager->getUnitOfWork();
        $added = array_diff_key($unit->getScheduledEntityInsertions(), $this->insertions);
        array_map($unit->scheduleForDelete(...), $added);
        // @mago-expect analysis:non-existent-property(2) call() binds the closure to another object
        (function (array $orphans, array $collections): void {
            $this->orphanRemovals = $orphans;
            $this->collectionDeletions = $collections;
        })->call($unit, $this->orphans, $this->clearedCollections);

        foreach ($this->snapshots as $snapshot) {
            $snapshot->restore();
        }

        $removed = array_diff_key($unit->getScheduledEntityDeletions(), $this->deletions)
            + array_diff_key($this->insertions, $unit->getScheduledEntityInsertions());
        array_map($this->manager->persist(...), $removed);
        $revived = array_diff_key($this->deletions, $unit->getScheduledEntityDeletions());
        array_map($unit->scheduleForDelete(...), $revived);
    }

    /** The managers of one connection share their events. */
    public function postLoad(LifecycleEventArgs $event): void
    {
        $entity = $event->getObject();
        if ($this->manager->contains($entity)) {
            $this->snapshots[spl_object_id($entity)] = new EntitySnapshot($this->manager, $entity);
        }

        if (count($this->snapshots) >= $this->tidyAt) { // a loop may free its memory by detach()
            $unit = $this->manager->getUnitOfWork();
            $isHeld = static fn (EntitySnapshot $one): bool => $one->isNew || $unit->isInIdentityMap($one->entity)
                || $unit->isScheduledForDelete($one->entity);
            $this->snapshots = array_filter($this->snapshots, $isHeld);
            $this->tidyAt = 2 * count($this->snapshots) + self::FEW;
        }
    }

    public function preFlush(ManagerEventArgs $event): void
    {
        if ($this->isOwn($event)) {
            // @mago-expect analysis:non-existent-property,invalid-return-statement call() binds it to another object
            $this->beforeFlush ??= (fn (): array => $this->originalEntityData)->call($this->manager->getUnitOfWork());
        }
    }

    public function postPersist(LifecycleEventArgs $event): void
    {
        $this->postUpdate($event);
    }

    public function postUpdate(LifecycleEventArgs $event): void
    {
        if ($this->isOwn($event)) {
            $this->hasWritten = true;
            $this->onFlush?->__invoke(); // for each entity, because the first may have changed no row
        }
    }

    public function postRemove(LifecycleEventArgs $event): void
    {
        $this->postUpdate($event);
    }

    public function postFlush(ManagerEventArgs $event): void
    {
        if ($this->isOwn($event)) {
            $this->onFlush?->__invoke();
            $this->onFlush = null;
            $this->remember();
            $this->orphans = $this->clearedCollections = []; // Doctrine forgets them only after this event
        }
    }

    /** The snapshots hold their entities, and clear() must still free the memory. */
    public function onClear(OnClearEventArgs $event): void
    {
        if ($this->isOwn($event)) {
            $this->onFlush = null; // no earlier change is left
            $this->remember();
        }
    }

    private function remember(): void
    {
        $unit = $this->manager->getUnitOfWork();
        $this->insertions = $unit->getScheduledEntityInsertions();
        $this->deletions = $unit->getScheduledEntityDeletions();
        $this->orphans = Managed::orphans($unit);
        $this->clearedCollections = $unit->getScheduledCollectionDeletions();
        $this->beforeFlush = null;
        $this->hasWritten = false;

        $this->snapshots = [];
        $isNew = fn (object $one): bool => !$this->manager->contains($one) && !$unit->isScheduledForDelete($one);
        for ($left = [...Managed::entities($unit)]; $entity = array_pop($left);) {
            if (!isset($this->snapshots[spl_object_id($entity)])) {
                $this->snapshots[spl_object_id($entity)] = $snapshot = new EntitySnapshot($this->manager, $entity);
                array_push($left, ...array_filter($snapshot->cascades(), $isNew));
            }
        }
        $this->tidyAt = 2 * count($this->snapshots) + self::FEW;
    }

    /** An earlier listener of postFlush has thrown, so what was remembered is older than the database. */
    private function keepFlush(): void
    {
        $this->snapshots = $this->insertions = $this->deletions = $this->orphans = $this->clearedCollections = [];
    }

    /** A listener may throw before a flush has written anything. Doctrine has then taken its changes for stored. */
    private function undoFlush(): void
    {
        $before = $this->beforeFlush;
        if ($before === null) {
            return;
        }

        $unit = $this->manager->getUnitOfWork();
        $new = $unit->getScheduledEntityInsertions();
        // @mago-expect analysis:non-existent-property(7) call() binds the closure to another object
        (function () use ($before, $new): void {
            $this->originalEntityData = $before + array_diff_key($this->originalEntityData ?? [], $new);
            $this->entityUpdates = $this->entityChangeSets = $this->extraUpdates = [];
            $this->collectionUpdates = $this->visitedCollections = [];
        })->call($unit);
    }

    private function isOwn(LifecycleEventArgs|ManagerEventArgs|OnClearEventArgs $event): bool
    {
        // @mago-expect analysis:non-existent-method the ORM's events have an EntityManager
        return $event->getObjectManager()->getUnitOfWork() === $this->manager->getUnitOfWork();
    }
}
