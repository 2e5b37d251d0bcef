<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\ORM\EntityManagerInterface;
use Doctrine\ORM\Events;
use Doctrine\ORM\PersistentCollection;
use Doctrine\Persistence\Event\LifecycleEventArgs;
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

    /** @var WeakMap<object, list<mixed>> */
    private WeakMap $values;

    /** @var array<int, object> */
    private array $scheduled;

    public function __construct(private readonly EntityManagerInterface $manager)
    {
        $this->postFlush();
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

    /** The managers of one connection share their events. */
    public function postLoad(LifecycleEventArgs $event): void
    {
        if ($this->manager->contains($event->getObject())) {
            $this->values[$event->getObject()] = $this->valuesOf($event->getObject());
        }
    }

    public function postFlush(): void
    {
        $this->scheduled = $this->scheduled();
        $this->values = new WeakMap();
        foreach ($this->loaded() as $entity) {
            $this->values[$entity] = $this->valuesOf($entity);
        }
    }

    private function changed(): ?object
    {
        foreach ($this->loaded() as $entity) {
            $isChanged = isset($this->values[$entity]) && $this->values[$entity] !== $this->valuesOf($entity);
            if ($isChanged && $this->wouldBeFlushed($entity)) {
                return $entity;
            }
        }

        return null;
    }

    private function wouldBeFlushed(object $entity): bool
    {
        $class = $this->manager->getClassMetadata($entity::class);
        $unit = $this->manager->getUnitOfWork();

        return !$class->isReadOnly && !$unit->isReadOnly($entity)
            && ($class->isChangeTrackingDeferredImplicit() || $unit->isScheduledForDirtyCheck($entity));
    }

    /** @return array<int, object> what is to be inserted or deleted, by the ids of the objects */
    private function scheduled(): array
    {
        $unit = $this->manager->getUnitOfWork();

        return $unit->getScheduledEntityInsertions() + $unit->getScheduledEntityDeletions()
            + $unit->getScheduledCollectionDeletions();
    }

    /** @return iterable<object> */
    private function loaded(): iterable
    {
        $unit = $this->manager->getUnitOfWork();
        $isLoaded = static fn (object $entity): bool => method_exists($unit, 'isUninitializedObject')
            ? !$unit->isUninitializedObject($entity)
            : !$entity instanceof Proxy || $entity->__isInitialized();

        foreach ($unit->getIdentityMap() as $entities) {
            yield from array_filter($entities, $isLoaded);
        }
    }

    /** @return list<mixed> they hold no entity, so that clear() still frees the memory */
    private function valuesOf(object $entity): array
    {
        $class = $this->manager->getClassMetadata($entity::class);

        $values = [];
        foreach ($class->getFieldNames() as $field) {
            $values[] = $class->getFieldValue($entity, $field);
        }
        foreach ($class->getAssociationNames() as $field) {
            $related = $class->getFieldValue($entity, $field);
            $values[] = match (true) {
                $related instanceof PersistentCollection => $related->isDirty(),
                $related === null, $class->isAssociationInverseSide($field) => null,
                default => spl_object_id($related),
            };
        }

        return $values;
    }
}
