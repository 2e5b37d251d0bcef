<?php

declare(strict_types=1);

namespace Laravel\Telescope;

use Closure;

/** Debian has no Telescope. This keeps the filter that the real one asks before it stores a request's entries. */
final class Telescope
{
    public static ?Closure $filter = null;

    public static function filterBatch(Closure $callback): void
    {
        self::$filter = $callback;
    }
}
