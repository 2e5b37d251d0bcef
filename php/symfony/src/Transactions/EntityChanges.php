<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\ORM\EntityManagerInterface;
use Doctrine\ORM\Events;
use Doctrine\ORM\PersistentCollection;
use Doctrine\Persistence\Event\LifecycleEventArgs;
use Doctrine\Persistence\Event\ManagerEventArgs;
use Doctrine\Persistence\Proxy;
use WeakMap;

/**
 * Finds the entities that are changed from now on, and not flushed.
 *
 * Doctrine's own computeChangeSets() would spoil the next flush. It would also count what a listener does to an entity
 * as it is loaded, such as decrypting it. So this compares with values of its own, taken after those listeners.
 *
 * @internal
 */
final class EntityChanges
{
    private const EVENTS = [Events::postLoad, Events::postFlush];

    /** @var array<string, EntityValues> by class */
    private array $readers = [];

    /** @var WeakMap<object, array<string, mixed>> */
    private WeakMap $values;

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

    /** The class of one such entity, or null. */
    public function unflushed(): ?string
    {
        $entity = current(array_diff_key($this->scheduled(), $this->scheduled)) ?: $this->changed();
        $entity = $entity instanceof PersistentCollection ? $entity->getOwner() : $entity;

        return $entity ? $this->manager->getClassMetadata($entity::class)->name : null;
    }

    /** Takes back all such changes. The entities stay managed, because the handler may go on with them. */
    public function undo(): void
    {
        if (!$this->manager->isOpen()) { // it flushes nothing
            return;
        }

        // Unlike remove() and detach(), these do not cascade to entities that the step has not touched.
        $unit = $this->manager->getUnitOfWork();
        array_map($unit->scheduleForDelete(...), array_diff_key($unit->getScheduledEntityInsertions(), $this->scheduled));
        $scheduled = $this->scheduled;
        // @mago-expect analysis:non-existent-property(4) call() binds the closure to another object
        (function () use ($scheduled): void {
            $this->orphanRemovals = array_intersect_key($this->orphanRemovals, $scheduled);
            $this->collectionDeletions = array_intersect_key($this->collectionDeletions, $scheduled);
        })->call($unit);

        $removed = array_diff_key($unit->getScheduledEntityDeletions(), $this->scheduled);
        array_map($this->manager->persist(...), $removed);
        foreach ([...$this->entities()] as $entity) {
            if (isset($this->values[$entity])) {
                $this->readerOf($entity)->restore($entity, $this->values[$entity]);
            }
        }
    }

    /** The managers of one connection share their events. */
    public function postLoad(LifecycleEventArgs $event): void
    {
        $entity = $event->getObject();
        if ($this->manager->contains($entity)) {
            $this->values[$entity] = $this->readerOf($entity)->of($entity);
        }
    }

    public function postFlush(ManagerEventArgs $event): void
    {
        // @mago-expect analysis:non-existent-method the ORM's events have an EntityManager
        if ($event->getObjectManager()->getUnitOfWork() === $this->manager->getUnitOfWork()) {
            $this->remember();
        }
    }

    private function remember(): void
    {
        $this->scheduled = $this->scheduled();
        $this->values = new WeakMap();
        foreach ($this->entities() as $entity) {
            $this->values[$entity] = $this->readerOf($entity)->of($entity);
        }
    }

    private function changed(): ?object
    {
        foreach ($this->entities() as $entity) {
            $before = $this->values[$entity] ?? null;
            $isChanged = $before !== null && $this->readerOf($entity)->hasChanged($entity, $before);
            if ($isChanged && $this->wouldBeFlushed($entity)) {
                return $entity;
            }
        }

        return null;
    }

    private function readerOf(object $entity): EntityValues
    {
        return $this->readers[$entity::class]
            ??= new EntityValues($this->manager, $this->manager->getClassMetadata($entity::class));
    }

    private function wouldBeFlushed(object $entity): bool
    {
        $class = $this->manager->getClassMetadata($entity::class);
        $unit = $this->manager->getUnitOfWork();
        $isTracked = $class->isChangeTrackingDeferredImplicit() || $unit->isScheduledForDirtyCheck($entity);
        $isReadOnly = $class->isReadOnly || $unit->isReadOnly($entity);

        return $unit->isScheduledForInsert($entity) || ($isTracked && !$isReadOnly);
    }

    /** @return array<int, object> what is to be inserted or deleted, by the ids of the objects */
    private function scheduled(): array
    {
        $unit = $this->manager->getUnitOfWork();
        // @mago-expect analysis:non-existent-property call() binds the closure to another object
        $orphans = (fn (): array => $this->orphanRemovals ?? [])->call($unit); // Doctrine has no method for them

        return $unit->getScheduledEntityInsertions() + $unit->getScheduledEntityDeletions()
            + $unit->getScheduledCollectionDeletions() + $orphans;
    }

    /** @return iterable<object> those that are loaded or new */
    private function entities(): iterable
    {
        $unit = $this->manager->getUnitOfWork();
        $isLoaded = static fn (object $entity): bool => method_exists($unit, 'isUninitializedObject')
            ? !$unit->isUninitializedObject($entity)
            : !$entity instanceof Proxy || $entity->__isInitialized();

        foreach ($unit->getIdentityMap() as $entities) {
            yield from array_filter($entities, $isLoaded);
        }
        yield from $unit->getScheduledEntityInsertions();
    }
}
