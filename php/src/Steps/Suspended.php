<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Error;

/**
 * Takes a handler out of an attempt that is over: its job sleeps, waits, or is no longer this attempt's. It is no
 * Exception, so that `catch (Exception)` lets it pass. Code that catches it can do no further step.
 */
final class Suspended extends Error
{
    /** @param bool $isLost the job does not sleep or wait: it was deleted, or its lease is gone */
    public function __construct(string $message, public readonly bool $isLost = false)
    {
        parent::__construct($message);
    }
}
