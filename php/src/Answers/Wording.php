<?php

declare(strict_types=1);

namespace Pogod\Answers;

use ValueError;

/**
 * The only class that reads the node's English. A node says these things in no field, and the reasons that it has
 * stored stay as they are.
 *
 * @internal
 */
final class Wording
{
    /** What such a node refuses in a push, a poll or a pause. A node tells no application its version. */
    private const OF_OLD_NODE = '/unknown (?:option|member) '
        . '"(default_timeout|failure_notice|on_duplicate|release|renews|name(?=".* group \(optional\)$))".*/';

    /** Rewords a refusal whose cause is that the node is older than this package. */
    public static function withVersions(string $message): string
    {
        $why = 'the node runs pogod 0.7 or earlier, but the package pogod/pogod needs 0.8 or later for the option '
            . '"$1": upgrade the nodes first';

        return preg_replace(self::OF_OLD_NODE, $why, $message) ?? $message;
    }

    /** For the status 404 of a route that never answers so. */
    public static function ofUnknownRoute(string $message): string
    {
        return "$message. The package pogod/pogod needs pogod 0.8 or later for this: upgrade older nodes first";
    }

    public static function errorWithVersions(ValueError $e): ValueError
    {
        $message = self::withVersions($e->getMessage());

        return $message === $e->getMessage() ? $e : new ValueError($message, previous: $e);
    }

    public static function saysDiskIsFull(string $message): bool
    {
        return str_contains($message, '[node] min_free_bytes');
    }

    public static function namesStep(string $message): bool
    {
        return preg_match('/^(step|sleep|signal|children) "/', $message) === 1;
    }

    public static function isTimeOut(string $reason): bool
    {
        return str_starts_with($reason, 'timed out');
    }

    public static function isParentsTimeOut(string $reason): bool
    {
        return $reason === "cancelled: its parent's wait has timed out";
    }

    /** That is PHP's limit, or a supervisor's report of the signal with which the kernel ends a process for it. */
    public static function mayBeOutOfMemory(string $reason): bool
    {
        return preg_match('/^(Allowed memory size of |Out of memory|its process ended by SIGKILL, )/', $reason) === 1;
    }

    public static function isInDoubt(string $reason): bool
    {
        return str_starts_with($reason, 'in doubt:');
    }
}
