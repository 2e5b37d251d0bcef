<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;

/**
 * For calls whose result says that they have failed. The application's handler would make an exception of a warning.
 *
 * @internal
 */
final class Quietly
{
    /**
     * @template T
     *
     * @param Closure(): T $work
     *
     * @return T
     */
    public static function call(Closure $work): mixed
    {
        set_error_handler(static fn (): bool => true);
        try {
            return $work();
        } finally {
            restore_error_handler();
        }
    }
}
