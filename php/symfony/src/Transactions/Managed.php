<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use BackedEnum;
use Doctrine\ORM\EntityManagerInterface;
use Doctrine\ORM\PersistentCollection;
use Doctrine\ORM\UnitOfWork;
use Doctrine\Persistence\Proxy;

/**
 * Lists what Doctrine's next flush would look at. It loads nothing.
 *
 * @internal
 */
final class Managed
{
    /** @return array<int, object> what is to be inserted or deleted, by the ids of the objects */
    public static function scheduled(UnitOfWork $unit): array
    {
        return $unit->getScheduledEntityInsertions() + $unit->getScheduledEntityDeletions()
            + $unit->getScheduledCollectionDeletions() + self::orphans($unit);
    }

    /** @return array<int, object> what orphanRemoval is to delete; Doctrine has no method for them */
    public static function orphans(UnitOfWork $unit): array
    {
        // @mago-expect analysis:non-existent-property call() binds the closure to another object
        return (fn (): array => $this->orphanRemovals ?? [])->call($unit);
    }

    /** Whether a flush may write something. A listener that changes an entity as it is loaded counts too. */
    public static function mayHaveChanges(EntityManagerInterface $manager): bool
    {
        $unit = $manager->getUnitOfWork();
        foreach (self::entities($unit) as $entity) {
            $class = $manager->getClassMetadata($entity::class);
            foreach ($unit->getOriginalEntityData($entity) as $name => $stored) {
                $isMapped = $class->hasField($name) || $class->hasAssociation($name); // it also has join columns
                $value = $isMapped ? $class->getFieldValue($entity, $name) : $stored;
                $isOther = !self::isSame(self::plain($value), self::plain($stored));
                if ($isOther || ($value instanceof PersistentCollection && $value->isDirty())) {
                    return true;
                }
            }
        }

        return self::scheduled($unit) !== [];
    }

    /** @return iterable<object> those that are loaded or new */
    public static function entities(UnitOfWork $unit): iterable
    {
        $isLoaded = static fn (object $entity): bool => method_exists($unit, 'isUninitializedObject')
            ? !$unit->isUninitializedObject($entity)
            : !$entity instanceof Proxy || $entity->__isInitialized();

        foreach ($unit->getIdentityMap() as $entities) {
            yield from array_filter($entities, $isLoaded);
        }
        yield from $unit->getScheduledEntityInsertions();
    }

    /** A decimal comes as a text, also for a property that makes a number of it. */
    private static function isSame(mixed $value, mixed $stored): bool
    {
        return $value === $stored || ((is_int($value) || is_float($value)) && is_numeric($stored) && $value == $stored);
    }

    private static function plain(mixed $value): mixed
    {
        return match (true) {
            is_array($value) => array_map(self::plain(...), $value),
            $value instanceof BackedEnum => $value->value,
            default => $value,
        };
    }
}
