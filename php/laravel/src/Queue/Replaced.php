<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Support\Str;

/**
 * Gives pogod the connections that POGOD_REPLACES names. Code and stored jobs that name one of them then reach pogod.
 * Each keeps its queue and its after_commit, and what it was stays available as NAME-old.
 *
 * @internal
 */
final class Replaced
{
    public const VARIABLE = 'POGOD_REPLACES';
    public const SETTING = 'queue.connections.pogod.replaces';

    private const SUFFIX = '-old';

    /** It leaves a name alone that is unknown, or whose NAME-old is taken. pogod:check tells of those. */
    public static function apply(): void
    {
        $all = config('queue.connections');
        foreach (self::names() as $name) {
            if (!isset($all[$name]) || isset($all[$name . self::SUFFIX]) || Connector::drives($name)) {
                continue;
            }

            $former = $all[$name];
            $all[$name . self::SUFFIX] = $former;
            $all[$name] = [
                'driver' => 'pogod',
                'queue' => ($former['queue'] ?? null) ?: 'default',
                'after_commit' => !empty($former['after_commit']) || $all['pogod']['after_commit'],
                'lease_without_timeout' => $all['pogod']['lease_without_timeout'],
            ];
        }
        config(['queue.connections' => $all]);
    }

    /** @return list<string> */
    public static function names(): array
    {
        return preg_split('/[\s,;]+/', implode(',', (array) config(self::SETTING)), flags: PREG_SPLIT_NO_EMPTY);
    }

    /** The connection that has the former settings of a name. It is the name itself, unless pogod has taken that. */
    public static function former(string $name): string
    {
        $old = $name . self::SUFFIX;
        $isTaken = Connector::drives($name) && config("queue.connections.$old") !== null && !Connector::drives($old);

        return $isTaken ? $old : $name;
    }

    /** The reverse of former(): the name under which the application knows a connection. */
    public static function present(string $connection): string
    {
        $name = Str::beforeLast($connection, self::SUFFIX);

        return self::former($name) === $connection ? $name : $connection;
    }
}
