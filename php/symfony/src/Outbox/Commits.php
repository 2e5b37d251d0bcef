<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Doctrine\DBAL\Driver\Connection;
use Pogod\Node\Collector;
use Pogod\Outbox\Outbox;

/**
 * Tells an outbox of its connection's transactions. DBAL's driver sees only the outermost of them.
 *
 * @internal
 */
final class Commits
{
    /** Null until the outbox is first needed, so that other requests do not build it. */
    public ?Outbox $outbox = null;

    private ?Connection $finishing = null;
    private bool $hasBegunInStep = false;

    public function begun(): void
    {
        $this->hasBegunInStep = Collector::isActive();
    }

    public function hasBegunInStep(): bool
    {
        return $this->hasBegunInStep;
    }

    public function committed(Connection $connection): void
    {
        $outer = $this->finishing;
        $this->finishing = $connection;
        try {
            $this->outbox?->committed();
        } finally {
            $this->finishing = $outer;
        }
    }

    public function rolledBack(): void
    {
        $this->outbox?->rolledBack();
    }

    /** The driver's connection while its rows are pushed. It has committed, but DBAL still counts the transaction. */
    public function finishing(): ?Connection
    {
        return $this->finishing;
    }
}
