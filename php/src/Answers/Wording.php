<?php

declare(strict_types=1);

namespace Pogod\Answers;

/**
 * The only class that reads the node's English. A node says these things in no field, and the reasons that it has
 * stored stay as they are.
 *
 * @internal
 */
final class Wording
{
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

    public static function isInDoubt(string $reason): bool
    {
        return str_starts_with($reason, 'in doubt:');
    }
}
