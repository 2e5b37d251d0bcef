<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeUnique;
use Illuminate\Contracts\Queue\ShouldQueueAfterCommit;

/** It lacks the trait Queueable, so no version of Laravel notes the owner of its lock. */
final class BareUniqueJob implements ShouldBeUnique, ShouldQueueAfterCommit
{
    public function __construct(public string $name)
    {
    }
}
