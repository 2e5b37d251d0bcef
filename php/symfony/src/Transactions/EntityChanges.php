<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\ORM\EntityManagerInterface;
use Doctrine\ORM\Events;
use Doctrine\ORM\PersistentCollection;
use Doctrine\Persistence\Event\LifecycleEventArgs;
use Doctrine\Persistence\Event\ManagerEventArgs;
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

    public function __construct(public readonly EntityManagerInterface $manager)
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
        $scheduled = Managed::scheduled($this->manager->getUnitOfWork());
        $entity = current(array_diff_key($scheduled, $this->scheduled)) ?: $this->changed();
        $entity = $entity instanceof PersistentCollection ? $entity->getOwner() : $entity;

        return $entity ? $this->manager->getClassMetadata($entity::class)->name : null;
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
        $this->scheduled = Managed::scheduled($this->manager->getUnitOfWork());
        $this->values = new WeakMap();
        foreach (Managed::entities($this->manager->getUnitOfWork()) as $entity) {
            $this->values[$entity] = $this->readerOf($entity)->of($entity);
        }
    }

    private function changed(): ?object
    {
        foreach (Managed::entities($this->manager->getUnitOfWork()) as $entity) {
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
}
