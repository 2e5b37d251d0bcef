<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\ORM\EntityManagerInterface;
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
    private const EVENTS = [Events::postLoad, Events::postFlush, Events::onClear];

    /** @var array<int, EntitySnapshot> by the ids of their objects */
    private array $snapshots;

    /** @var array<int, object> */
    private array $scheduled;

    public function __construct(private readonly EntityManagerInterface $manager)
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

        // Unlike remove() and detach(), these do not cascade to entities that the step has not touched.
        $unit = $this->manager->getUnitOfWork();
        $scheduled = $this->scheduled;
        array_map($unit->scheduleForDelete(...), array_diff_key($unit->getScheduledEntityInsertions(), $scheduled));
        // @mago-expect analysis:non-existent-property(4) call() binds the closure to another object
        (function () use ($scheduled): void {
            $this->orphanRemovals = array_intersect_key($this->orphanRemovals ?? [], $scheduled);
            $this->collectionDeletions = array_intersect_key($this->collectionDeletions ?? [], $scheduled);
        })->call($unit);

        foreach ($this->snapshots as $snapshot) {
            $snapshot->restore();
        }
        array_map($this->manager->persist(...), array_diff_key($unit->getScheduledEntityDeletions(), $scheduled));
    }

    /** The managers of one connection share their events. */
    public function postLoad(LifecycleEventArgs $event): void
    {
        $entity = $event->getObject();
        if ($this->manager->contains($entity)) {
            $this->snapshots[spl_object_id($entity)] = new EntitySnapshot($this->manager, $entity);
        }
    }

    public function postFlush(ManagerEventArgs $event): void
    {
        // @mago-expect analysis:non-existent-method the ORM's events have an EntityManager
        if ($event->getObjectManager()->getUnitOfWork() === $this->manager->getUnitOfWork()) {
            $this->remember();
        }
    }

    /** The snapshots hold their entities, and clear() must still free the memory. */
    public function onClear(ManagerEventArgs $event): void
    {
        $this->postFlush($event);
    }

    private function remember(): void
    {
        $unit = $this->manager->getUnitOfWork();
        $this->scheduled = Managed::scheduled($unit);
        $this->snapshots = [];
        foreach (Managed::entities($unit) as $entity) {
            $this->snapshots[spl_object_id($entity)] = new EntitySnapshot($this->manager, $entity);
        }
    }
}
