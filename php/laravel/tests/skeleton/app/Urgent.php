<?php

declare(strict_types=1);

namespace App;

use DateTimeInterface;

/** A job that may be tried for an hour. */
final class Urgent extends Step
{
    public function retryUntil(): DateTimeInterface
    {
        return now()->addHour();
    }
}
