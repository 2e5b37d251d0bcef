<?php

declare(strict_types=1);

namespace Pogod\Settings;

use RuntimeException;

/**
 * Stops a worker at its start. A page never throws it, so a mistake does not take the site down.
 *
 * @internal
 */
final class InvalidSettings extends RuntimeException
{
    /** @param list<string|null> $mistakes a line for each setting that is not understood */
    public static function throwIfAny(array $mistakes): void
    {
        $lines = array_filter($mistakes);
        if ($lines !== []) {
            throw new self('The worker does not start: ' . implode(' ', $lines));
        }
    }
}
