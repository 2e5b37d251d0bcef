<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\Common\Collections\Collection;
use Doctrine\ORM\EntityManagerInterface;
use Doctrine\ORM\Mapping\ClassMetadata;
use Doctrine\ORM\PersistentCollection;

/**
 * Reads from an entity what a flush would write. It loads nothing.
 *
 * @internal
 */
final class EntityValues
{
    /** @var array<string, list<string>> by class: the fields that an UPDATE writes */
    private array $fields = [];

    public function __construct(private readonly EntityManagerInterface $manager)
    {
    }

    /** @return array<string, mixed> by field; they hold no entity, so that clear() still frees the memory */
    public function of(object $entity): array
    {
        $class = $this->manager->getClassMetadata($entity::class);

        $values = [];
        foreach ($this->fields[$class->name] ??= self::updatableFields($class) as $field) {
            $values[$field] = $class->getFieldValue($entity, $field);
        }
        foreach ($class->getAssociationNames() as $field) {
            $values[$field] = $this->related($class, $field, $class->getFieldValue($entity, $field));
        }

        return $values;
    }

    /** @param array<string, mixed> $before from of() */
    public function hasChanged(object $entity, array $before): bool
    {
        foreach ($this->of($entity) as $field => $value) {
            if ($value !== $before[$field] && $this->differsFromDatabase($entity, $field, $value)) {
                return true;
            }
        }

        return false;
    }

    /** A query may fill an association after its entity was loaded, and that is no change. */
    private function differsFromDatabase(object $entity, string $field, mixed $value): bool
    {
        $class = $this->manager->getClassMetadata($entity::class);
        if ($class->isCollectionValuedAssociation($field) || $class->isAssociationInverseSide($field)) {
            return $value !== [];
        }

        $stored = $this->manager->getUnitOfWork()->getOriginalEntityData($entity);

        return ($stored[$field] ?? null) !== $class->getFieldValue($entity, $field);
    }

    /**
     * The inverse side of an association writes nothing, apart from the new entities that it persists.
     *
     * @return list<int> the ids of the objects that a flush would link or insert; 0 stands for a changed collection
     */
    private function related(ClassMetadata $class, string $field, mixed $value): array
    {
        if ($value === null || ($value instanceof PersistentCollection && !self::isChanged($value))) {
            return [];
        }

        $loaded = $value instanceof PersistentCollection ? $value->unwrap() : $value;
        $isCollection = $loaded instanceof Collection && $class->isCollectionValuedAssociation($field);
        $entities = array_filter($isCollection ? $loaded->getValues() : [$loaded], is_object(...));
        if (!$class->isAssociationInverseSide($field)) {
            return [0, ...array_map(spl_object_id(...), $entities)];
        }

        $persists = in_array('persist', ((array) $class->getAssociationMapping($field))['cascade'], true);
        $isNew = fn (object $entity): bool => $persists && !$this->manager->contains($entity);

        return array_values(array_map(spl_object_id(...), array_filter($entities, $isNew)));
    }

    private static function isChanged(PersistentCollection $collection): bool
    {
        return $collection->isDirty() && ($collection->getInsertDiff() !== [] || $collection->getDeleteDiff() !== []);
    }

    /** @return list<string> */
    private static function updatableFields(ClassMetadata $class): array
    {
        $isUpdatable = static fn (string $field): bool =>
            empty(((array) $class->getFieldMapping($field))['notUpdatable']);

        return array_values(array_filter($class->getFieldNames(), $isUpdatable));
    }
}
