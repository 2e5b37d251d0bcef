<?php

declare(strict_types=1);

namespace Pogod\Logs;

use Generator;

/**
 * Looks into Monolog's handlers, which have no methods that list what they wrap.
 *
 * @internal
 */
final class Handlers
{
    /**
     * @param iterable<mixed> $handlers
     *
     * @return Generator<object> these and those that they wrap, in the order in which a record meets them
     */
    public static function within(iterable $handlers): Generator
    {
        foreach ($handlers as $handler) {
            if (is_object($handler)) {
                yield $handler;
                yield from self::within([self::member($handler, 'handler'), ...self::listIn($handler, 'handlers')]);
            }
        }
    }

    /** Reads a protected property. Null if there is none. */
    public static function member(object $owner, string $name): mixed
    {
        return get_mangled_object_vars($owner)["\0*\0$name"] ?? null;
    }

    /** @return list<mixed> */
    public static function listIn(object $owner, string $name): array
    {
        $member = self::member($owner, $name);

        return is_array($member) ? array_values($member) : [];
    }
}
