<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use InvalidArgumentException;
use Pogod\Node\Collector;

/**
 * The outboxes of the application, in the order of the setting.
 *
 * @internal
 */
final class Stores
{
    /** @param non-empty-list<Store> $all */
    public function __construct(public readonly array $all)
    {
    }

    /**
     * The one for a dispatch: the first that is in a transaction, or else the first. Null: a step keeps the message.
     *
     * A transaction around a step does not count. After its rollback, no attempt would dispatch the message again.
     */
    public function current(): ?Store
    {
        $isInStep = Collector::isActive();
        foreach ($this->all as $store) {
            if ($isInStep ? $store->hasTransactionOfStep() : $store->database->inTransaction()) {
                return $store;
            }
        }

        return $isInStep ? null : $this->all[0];
    }

    /** @throws InvalidArgumentException */
    public function named(string $name): Store
    {
        $byName = array_column($this->all, null, 'name');

        return $byName[$name] ?? throw new InvalidArgumentException(
            "The connection \"$name\" has no outbox. pogod.outbox names: " . implode(', ', array_keys($byName)) . '.',
        );
    }
}
