<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Illuminate\Contracts\Cache\CanFlushLocks;
use Illuminate\Contracts\Cache\LockProvider;

// A store whose locks are pogod's. `cache:clear --locks` asks for a contract that older versions of Laravel lack.
if (interface_exists(CanFlushLocks::class)) {
    interface HasPogodLocks extends CanFlushLocks, LockProvider
    {
    }
} else {
    // @mago-expect analysis:duplicate-definition only one of the two is declared
    // phpcs:ignore PSR1.Classes.ClassDeclaration.MultipleClasses -- only one of the two is declared
    interface HasPogodLocks extends LockProvider
    {
    }
}
