<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\ORM\EntityManagerInterface;
use Doctrine\ORM\Mapping\ClassMetadata;
use Doctrine\ORM\PersistentCollection;
use ReflectionClass;

/**
 * Reads from the entities of one class what a flush would write. It loads nothing.
 *
 * Each step reads all entities twice, so this casts them to arrays, which is much faster than reflection.
 *
 * @internal
 */
final class EntityValues
{
    /** @var array<string, string> the fields that an UPDATE writes, by their keys in such an array */
    private array $columns = [];

    /** @var array<string, string> likewise, those of embedded objects */
    private array $embedded = [];

    /** @var array<string, array<string, mixed>> likewise, the mappings of associations */
    private array $associations = [];

    public function __construct(private readonly EntityManagerInterface $manager, private readonly ClassMetadata $class)
    {
        foreach ($class->getFieldNames() as $field) {
            if (!empty(((array) $class->getFieldMapping($field))['notUpdatable'])) {
                continue;
            }
            if (str_contains($field, '.')) {
                $this->embedded[$field] = $field;
            } else {
                $this->columns[$this->keyOf($field)] = $field;
            }
        }

        foreach ($class->getAssociationNames() as $field) {
            $this->associations[$this->keyOf($field)] = (array) $class->getAssociationMapping($field) + [
                'isInverse' => $class->isAssociationInverseSide($field),
                'isToMany' => $class->isCollectionValuedAssociation($field),
            ];
        }
    }

    /** @return array<string, mixed> they hold no entity, so that clear() still frees the memory */
    public function of(object $entity): array
    {
        $properties = get_mangled_object_vars($entity);

        $values = array_intersect_key($properties, $this->columns);
        foreach ($this->embedded as $field) {
            $values[$field] = $this->class->getFieldValue($entity, $field);
        }
        foreach ($this->associations as $key => $mapping) {
            $values[$key] = isset($properties[$key]) ? $this->related($mapping, $properties[$key]) : [];
        }

        return $values;
    }

    /** @param array<string, mixed> $before from of() */
    public function hasChanged(object $entity, array $before): bool
    {
        $values = $this->of($entity);
        foreach ($values === $before ? [] : $values as $key => $value) {
            if ($value !== ($before[$key] ?? null) && $this->differsFromDatabase($entity, $key, $value)) {
                return true;
            }
        }

        return false;
    }

    /** A query may fill an association after its entity was loaded, and that is no change. */
    private function differsFromDatabase(object $entity, string $key, mixed $value): bool
    {
        $mapping = $this->associations[$key] ?? null;
        if ($mapping && ($mapping['isToMany'] || $mapping['isInverse'])) {
            return $value !== [];
        }

        $field = $mapping['fieldName'] ?? $this->columns[$key] ?? $key;
        $stored = $this->manager->getUnitOfWork()->getOriginalEntityData($entity);

        return ($stored[$field] ?? null) !== $this->class->getFieldValue($entity, $field);
    }

    /**
     * The inverse side of an association writes only the new entities that it persists, and its orphans.
     *
     * @param array<string, mixed> $mapping
     *
     * @return list<int> the ids of the objects that a flush would link or insert; 0 stands for a changed collection
     */
    private function related(array $mapping, mixed $value): array
    {
        if (!$mapping['isToMany'] && !$mapping['isInverse']) {
            return [spl_object_id($value)];
        }
        if ($value instanceof PersistentCollection && !self::isChanged($value)) {
            return [];
        }

        $loaded = $value instanceof PersistentCollection ? $value->unwrap() : $value;
        $entities = $mapping['isToMany'] ? array_values([...$loaded]) : [$loaded];
        $isReplaced = $mapping['isToMany'] && !$value instanceof PersistentCollection;
        if (!$mapping['isInverse'] || ($isReplaced && $mapping['orphanRemoval'])) {
            return [0, ...array_map(spl_object_id(...), $entities)];
        }

        $persists = in_array('persist', $mapping['cascade'], true);
        $isNew = fn (object $entity): bool => $persists && !$this->manager->contains($entity);

        return array_values(array_map(spl_object_id(...), array_filter($entities, $isNew)));
    }

    private static function isChanged(PersistentCollection $collection): bool
    {
        return $collection->isDirty() && ($collection->getInsertDiff() !== [] || $collection->getDeleteDiff() !== []);
    }

    private function keyOf(string $field): string
    {
        $class = new ReflectionClass($this->class->name);
        // @mago-expect analysis:invalid-method-access(3) the loop has tested getParentClass()
        while (!$class->hasProperty($field) && $class->getParentClass()) {
            $class = $class->getParentClass();
        }
        $property = $class->getProperty($field);

        return match (true) {
            $property->isPrivate() => "\0$property->class\0$field",
            $property->isProtected() => "\0*\0$field",
            default => $field,
        };
    }
}
