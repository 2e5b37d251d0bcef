<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Doctrine\ORM\UnitOfWork;
use InvalidArgumentException;
use Pogod\Scopes\Scopes;
use Pogod\Transactions\PdoState;

/**
 * The outboxes of the application, in the order of the setting.
 *
 * @internal
 */
final class Stores
{
    private const UNKNOWN = 'DBAL does not know of the open transaction. Begin it with transactional().';
    private const LISTENER = 'a listener of the ORM dispatches it outside the transaction of flush(). '
        . 'Use wrapInTransaction().';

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
        $isInStep = Scopes::step() !== null;
        foreach ($this->all as $store) {
            if ($isInStep ? $store->hasTransactionOfStep() : $store->database->inTransaction()) {
                return $store;
            }
        }

        return $isInStep ? null : $this->all[0];
    }

    /** The first that is in a transaction. */
    public function inTransaction(): ?Store
    {
        return current(array_filter($this->all, static fn (Store $one) => $one->database->inTransaction())) ?: null;
    }

    /** For a dispatch that looks like a part of a transaction, and is not. */
    public function tellIfUnprotected(string $class): void
    {
        if ($this->inTransaction()) {
            return;
        }

        foreach ($this->all as $store) {
            if (PdoState::hasTransaction($store->database->pdo())) {
                $store->tellOfUnprotected($class, self::UNKNOWN);
            }
        }
        if (self::isInListener()) {
            $this->all[0]->tellOfUnprotected($class, self::LISTENER);
        }
    }

    /** @throws InvalidArgumentException */
    public function named(string $name): Store
    {
        $byName = array_column($this->all, null, 'name');

        return $byName[$name] ?? throw new InvalidArgumentException(
            "The connection \"$name\" has no outbox. pogod.outbox names: " . implode(', ', array_keys($byName)) . '.',
        );
    }

    private static function isInListener(): bool
    {
        $isChange = static fn (array $frame): bool => ($frame['class'] ?? null) === UnitOfWork::class
            && in_array($frame['function'], ['persist', 'remove', 'commit'], true);

        return class_exists(UnitOfWork::class, autoload: false)
            && array_filter(debug_backtrace(DEBUG_BACKTRACE_IGNORE_ARGS), $isChange) !== [];
    }
}
