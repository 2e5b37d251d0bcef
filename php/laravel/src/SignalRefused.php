<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use RuntimeException;

/** No job has taken a signal, and nothing has changed. */
final class SignalRefused extends RuntimeException
{
    /** @param bool $isTooLate the job's wait has timed out; otherwise there is no such job, or it has ended */
    public function __construct(string $message, public readonly bool $isTooLate = false)
    {
        parent::__construct($message);
    }
}
