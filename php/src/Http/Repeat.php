<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * Whether a request may be sent again after an unknown outcome.
 *
 * @internal
 */
enum Repeat
{
    case Never;
    case Always;

    /** Not after a time-out: a slow node may still make the change, and so undo a later one. */
    case UnlessLate;

    public function isAllowedAfter(Refused|Lost $e): bool
    {
        return $this === self::Always || ($this === self::UnlessLate && $e instanceof Lost && !$e->isLate);
    }
}
