<?php

declare(strict_types=1);

namespace Pogod\Node;

/**
 * A restore loses the jobs that came after its backup, but their locks stay in the application's cache.
 *
 * @internal
 */
final class LastRestore
{
    /** `pogod restore` and `pogod cluster recover` set it. */
    private const KEY = 'pogod:restored';

    /** In unix milliseconds. It is 0 if there has been none, or if no node answers. */
    public static function at(Gateway $node): int
    {
        return (int) ($node->kvGet(self::KEY)->fields['value'] ?? 0);
    }
}
