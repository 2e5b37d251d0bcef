<?php

declare(strict_types=1);

namespace Pogod\Remote;

/**
 * A worker's queues, the most urgent first. A name that ends in "*" is a pattern, which the node expands.
 *
 * @internal
 */
final class QueueList
{
    public static function isPattern(string $name): bool
    {
        return str_ends_with($name, '*');
    }

    /**
     * What has asked for a queue, as in the node's queue.PlaceIn: its name, or else the first pattern that matches it.
     *
     * @param list<string> $list
     */
    public static function entryFor(string $queue, array $list): string
    {
        foreach (in_array($queue, $list, true) ? [] : $list as $entry) {
            if (self::isPattern($entry) && str_starts_with($queue, substr($entry, 0, -1))) {
                return $entry;
            }
        }

        return $queue;
    }
}
