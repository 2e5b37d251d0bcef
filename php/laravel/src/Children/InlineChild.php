<?php

declare(strict_types=1);

namespace Pogod\Laravel\Children;

use Illuminate\Queue\Jobs\SyncJob;
use Illuminate\Queue\ManuallyFailedException;
use LogicException;
use Pogod\Laravel\Reports\JobReport;
use Throwable;

/**
 * The only attempt of a child whose parent runs without pogod.
 *
 * @internal
 */
final class InlineChild extends SyncJob
{
    private ?Throwable $cause = null;

    public function fail(mixed $e = null): void
    {
        $this->cause ??= $e;
        parent::fail($e);
    }

    /** It throws unless the child has completed. */
    public function result(): mixed
    {
        if ($this->hasFailed()) {
            throw $this->cause ?? new ManuallyFailedException();
        }
        if ($this->isReleased()) {
            throw new LogicException("{$this->resolveName()} was released, and has no second attempt without a queue.");
        }

        return JobReport::of($this)->result();
    }
}
