<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\Common\Collections\Collection;
use Doctrine\ORM\EntityManagerInterface;
use Doctrine\ORM\Mapping\ClassMetadata;
use Doctrine\ORM\PersistentCollection;

/**
 * The mapped properties of an entity at one moment. Doctrine's refresh() would go back to the database instead, and so
 * lose the changes before that moment.
 *
 * @internal
 */
final class EntitySnapshot
{
    /** The database had no row for it. */
    public readonly bool $isNew;

    private readonly ClassMetadata $class;

    /** @var array<string, mixed> by field; an embedded object comes before its own fields */
    private array $values = [];

    /** @var array<string, true> the links that were as in the database, which a query may fill later */
    private array $stored = [];

    /** @var list<array{Collection, array<mixed>, array{array<mixed>, bool, bool}|null}> with their contents */
    private array $collections = [];

    public function __construct(private readonly EntityManagerInterface $manager, public readonly object $entity)
    {
        $this->class = $class = $manager->getClassMetadata($entity::class);
        $links = $class->getAssociationNames();
        foreach ([...array_keys($class->embeddedClasses), ...$class->getFieldNames(), ...$links] as $field) {
            $this->values[$field] = $class->getFieldValue($entity, $field);
        }

        $original = $manager->getUnitOfWork()->getOriginalEntityData($entity);
        $this->isNew = $original === [];
        foreach ($links as $field) {
            $value = $this->values[$field];
            if ($value === ($original[$field] ?? null)) {
                $this->stored[$field] = true;
            }
            if ($value instanceof PersistentCollection) {
                $state = [$value->getSnapshot(), $value->isDirty(), $value->isInitialized()];
                $this->collections[] = [$value, $value->unwrap()->toArray(), $state];
            } elseif ($value instanceof Collection) {
                $this->collections[] = [$value, $value->toArray(), null];
            }
        }
    }

    /** @return list<object> those that a flush would persist with this one, if they are new */
    public function cascades(): array
    {
        $all = [];
        foreach ($this->class->getAssociationNames() as $field) {
            $value = $this->values[$field];
            $mapping = $value === null ? null : (array) $this->class->getAssociationMapping($field);
            if (in_array('persist', $mapping['cascade'] ?? [], true)) {
                $loaded = $value instanceof PersistentCollection ? $value->unwrap() : $value;
                array_push($all, ...($loaded instanceof Collection ? $loaded->getValues() : [$loaded]));
            }
        }

        return $all;
    }

    public function restore(): void
    {
        $original = $this->manager->getUnitOfWork()->getOriginalEntityData($this->entity);
        foreach (array_intersect_key($original, $this->stored) as $field => $value) {
            $this->values[$field] = $value;
        }
        foreach ($this->values as $field => $value) {
            if ($value !== $this->class->getFieldValue($this->entity, $field)) {
                $this->class->setFieldValue($this->entity, $field, $value);
            }
        }

        foreach ($this->collections as [$collection, $elements, $state]) {
            if ($collection instanceof PersistentCollection && $state !== null) {
                self::restorePersistent($collection, $elements, $state[0], $state[1], $state[2]);
            } else {
                self::fill($collection, $elements);
            }
        }
    }

    /**
     * @param array<mixed> $elements
     * @param array<mixed> $stored   those that Doctrine knew to be in the database
     */
    private static function restorePersistent(
        PersistentCollection $collection,
        array $elements,
        array $stored,
        bool $isDirty,
        bool $isLoaded,
    ): void {
        self::fill($collection->unwrap(), $stored);
        $collection->takeSnapshot();
        self::fill($collection->unwrap(), $elements);
        $collection->setDirty($isDirty);
        $collection->setInitialized($isLoaded);
    }

    /** @param array<mixed> $elements */
    private static function fill(Collection $collection, array $elements): void
    {
        if ($collection->toArray() === $elements) {
            return;
        }
        $collection->clear();
        foreach ($elements as $key => $element) {
            $collection->set($key, $element);
        }
    }
}
