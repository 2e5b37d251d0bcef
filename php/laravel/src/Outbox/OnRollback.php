<?php

declare(strict_types=1);

namespace Pogod\Laravel\Outbox;

use Closure;

/**
 * A callback for a commit that acts if it is dropped instead. Laravel 10 has no callbacks for a rollback.
 *
 * @internal
 */
final class OnRollback
{
    /** @param (Closure(): void)|null $undo */
    public function __construct(private ?Closure $undo)
    {
    }

    public function __invoke(): void
    {
        $this->undo = null;
    }

    public function __destruct()
    {
        $this->undo?->__invoke();
    }
}
