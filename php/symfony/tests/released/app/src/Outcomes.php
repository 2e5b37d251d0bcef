<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Jobs;
use Pogod\Symfony\Signals;

/** For act.php. The first releases lack these services. */
final class Outcomes
{
    public function __construct(public ?Signals $signals = null, public ?Jobs $jobs = null)
    {
    }
}
