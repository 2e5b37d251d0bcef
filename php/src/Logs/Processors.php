<?php

declare(strict_types=1);

namespace Pogod\Logs;

/**
 * Finds the processors of Monolog's handlers, also within those that wrap others. They may remove secrets, so a line
 * passes them all on its way to a job's page. Monolog has no method that lists them.
 *
 * @internal
 */
final class Processors
{
    /**
     * @param iterable<mixed> $handlers
     *
     * @return list<callable> each once, in the order in which a record meets them
     */
    public static function of(iterable $handlers): array
    {
        $all = [];
        foreach ($handlers as $handler) {
            $members = is_object($handler) ? get_mangled_object_vars($handler) : [];
            $inner = [$members["\0*\0handler"] ?? null, ...self::listOf($members["\0*\0handlers"] ?? null)];

            $own = self::listOf($members["\0*\0processors"] ?? null);
            foreach ([...$own, ...($members ? self::of($inner) : [])] as $one) {
                if (is_callable($one) && !in_array($one, $all, true)) {
                    $all[] = $one;
                }
            }
        }

        return $all;
    }

    /** @return list<mixed> */
    private static function listOf(mixed $member): array
    {
        return is_array($member) ? array_values($member) : [];
    }
}
