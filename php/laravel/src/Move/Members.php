<?php

declare(strict_types=1);

namespace Pogod\Laravel\Move;

/**
 * Changes members of a job's payload. Its data means the same to Laravel afterwards, which reads it as arrays.
 *
 * @internal
 */
final class Members
{
    private const FLAGS = JSON_UNESCAPED_UNICODE | JSON_UNESCAPED_SLASHES | JSON_PRESERVE_ZERO_FRACTION;

    /**
     * A payload that is no JSON object stays as it is.
     *
     * @param array<string, int|string|null> $members null removes one
     */
    public static function with(string $payload, array $members): string
    {
        $job = json_decode($payload, true);
        if (!is_array($job)) {
            return $payload;
        }

        $changed = array_diff_key(array_replace($job, $members), array_filter($members, is_null(...)));

        return $changed === $job ? $payload : (json_encode($changed, self::FLAGS) ?: $payload);
    }

    /** The attempts that a job has used before this place. */
    public static function attemptsIn(string $payload): int
    {
        return (int) (json_decode($payload, true)['attempts'] ?? 0);
    }
}
