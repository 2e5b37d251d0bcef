<?php

declare(strict_types=1);

namespace Pogod\Laravel\Settings;

use Illuminate\Queue\QueueManager;
use Illuminate\Support\Str;
use Pogod\Laravel\Framework\Internals;
use Pogod\Settings\Parse;

/**
 * Gives pogod the connections that POGOD_REPLACES names. Code and stored jobs that name one of them then reach pogod.
 * Each keeps its queue and its after_commit, and what it was stays available as NAME-old.
 *
 * On the way back, an application may give the name pogod to another driver. The node then stays available as
 * pogod-old, for its workers and for pogod:move.
 *
 * @internal
 */
final class Replaced
{
    public const VARIABLE = 'POGOD_REPLACES';
    public const SETTING = 'queue.connections.pogod.replaces';

    private const SUFFIX = '-old';

    /** Tells a NAME-old that was made here from one of config/queue.php, also after config:cache. */
    private const MARK = 'replaced_by_pogod';

    /** It looks again after the boot, because a later provider may define a connection. */
    public static function apply(): void
    {
        self::replaceAll();
        app()->booted(static fn () => self::replaceAll());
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
        $isTaken = QueueConfig::isPogod($name) && config("queue.connections.$old") !== null
            && !QueueConfig::isPogod($old);

        return $isTaken ? $old : $name;
    }

    /** The reverse of former(): the name under which the application knows a connection. */
    public static function present(string $connection): string
    {
        $name = Str::beforeLast($connection, self::SUFFIX);

        return self::former($name) === $connection ? $name : $connection;
    }

    /**
     * The connections that the arguments of pogod:move stand for. If the two lead to the same side, or are pogod and
     * a name of the variable, each means what it meant before it was given away.
     *
     * @return array{string, string}
     */
    public static function endsOfMove(string $from, string $to): array
    {
        $ends = [$from, $to];
        $areOnOneSide = QueueConfig::isPogod($from) === QueueConfig::isPogod($to);
        $followVariable = in_array('pogod', $ends, true) && array_intersect($ends, self::names()) !== [];
        $original = static fn (string $name): string => $name === 'pogod' ? self::pogod() : self::former($name);

        // @mago-expect analysis:invalid-return-statement array_map() keeps both
        return $areOnOneSide || $followVariable ? array_map($original, $ends) : $ends;
    }

    /** The name that a connection has once the variable is removed. */
    public static function lasting(string $connection): string
    {
        return self::isMadeHere($connection) ? self::present($connection) : $connection;
    }

    /** The connection that reaches the node, whatever has become of the name pogod. */
    public static function pogod(): string
    {
        return QueueConfig::isPogod('pogod') ? 'pogod' : 'pogod' . self::SUFFIX;
    }

    private static function replaceAll(): void
    {
        if (self::settingsOf(self::pogod()) === null) {
            config(['queue.connections.' . self::pogod() => self::forPogod(self::settingsOf('pogod') ?? [])]);
        }

        foreach (self::names() as $name) {
            if (self::isReplaceable($name)) {
                self::replace($name);
            }
        }
    }

    /** pogod:check tells of the names that are not. dispatchSync() needs the connection sync. */
    private static function isReplaceable(string $name): bool
    {
        $old = $name . self::SUFFIX;

        return $name !== 'sync'
            && self::settingsOf($name) !== null
            && !QueueConfig::isPogod($name)
            && !self::isMadeHere($name)
            && (self::settingsOf($old) === null || self::isMadeHere($old));
    }

    private static function replace(string $name): void
    {
        $former = self::settingsOf($name);
        config([
            // @mago-expect analysis:possibly-null-argument,invalid-array-element isReplaceable() has found the settings
            "queue.connections.$name" => self::forPogod($former),
            "queue.connections.$name" . self::SUFFIX => [...$former, self::MARK => true],
        ]);

        self::disconnect($name);
    }

    /**
     * Settings that pogod does not read stay for the application: a migration may ask for the name of the table.
     *
     * @param array<string, mixed> $former
     * @return array<string, mixed>
     */
    private static function forPogod(array $former): array
    {
        $ours = self::settingsOf('pogod');

        return [
            ...$former,
            'driver' => 'pogod',
            'queue' => ($former['queue'] ?? null) ?: 'default',
            'after_commit' => !empty($former['after_commit']) || Parse::isOn($ours['after_commit'] ?? false),
            'block_for' => $ours['block_for'] ?? null,
            'work_ahead' => $ours['work_ahead'] ?? null,
        ];
    }

    /** A provider may have used the connection already. */
    private static function disconnect(string $name): void
    {
        $queues = app()->resolved('queue') ? app('queue') : null;
        if ($queues instanceof QueueManager) {
            Internals::forgetConnection($queues, $name);
            app()->forgetInstance('queue.connection');
        }
    }

    private static function isMadeHere(string $connection): bool
    {
        return isset(self::settingsOf($connection)[self::MARK]);
    }

    /** @return array<string, mixed>|null */
    private static function settingsOf(string $connection): ?array
    {
        $settings = config("queue.connections.$connection");

        return is_array($settings) ? $settings : null;
    }
}
