<?php

declare(strict_types=1);

namespace Pogod\Laravel\Check;

use Pogod\Check\Backlog;
use Pogod\Laravel\Horizon\Supervisor;
use Pogod\Laravel\Move\JobsTable;
use Pogod\Laravel\Move\RedisQueues;
use Pogod\Laravel\Settings\Replaced;
use Pogod\Move\OtherQueue;

/**
 * The connections whose jobs pogod is to take: those that the caller, POGOD_REPLACES or Horizon names, the default
 * one, and all that keep their jobs in the same place. Without any, it goes by where jobs wait.
 *
 * @internal
 */
final class FormerConnections
{
    /** These run a job without a worker, or pass it on. */
    private const NO_STORE = [null, 'pogod', 'sync', 'null', 'deferred', 'background', 'failover'];

    /** @var array<string, array<array-key, int>> what waiting() has counted, by place */
    private array $counted = [];

    /** @var list<string>|null */
    private ?array $withJobs = null;

    /** @param list<string> $given */
    public function __construct(private readonly array $given)
    {
    }

    /** @return list<string> under the names that have their former settings */
    public function all(): array
    {
        $ofHorizon = array_map(static fn (Supervisor $one): string => $one->text('connection'), $this->supervisors());
        $named = [...$this->given, ...Replaced::names(), ...$ofHorizon, (string) config('queue.default')];

        $stores = self::stores();
        $former = array_intersect(array_map(Replaced::former(...), $named), $stores) ?: $this->withJobs();

        $places = array_map(self::placeOf(...), $former);
        $isBeside = static fn (string $name): bool => in_array(self::placeOf($name), $places, true);

        return array_values(array_unique([...$former, ...array_filter($stores, $isBeside)]));
    }

    /** @return list<string> the first of all() for each place */
    public function distinct(): array
    {
        return collect($this->all())->unique(self::placeOf(...))->values()->all();
    }

    /** @return list<string> former or not; most applications have connections whose store does not exist */
    public function withJobs(): array
    {
        $hasJobs = fn (string $name): bool => rescue(fn (): array => $this->waiting($name), [], report: false) !== [];

        return $this->withJobs ??= array_values(array_filter(self::stores(), $hasJobs));
    }

    /** @return list<Supervisor> those that Horizon runs in this environment */
    public function supervisors(): array
    {
        $environment = config('horizon.env') ?? config('app.env');
        $all = rescue(static fn (): array => Supervisor::allIn($environment), [], report: false);

        return array_values(array_filter($all, static fn (Supervisor $one): bool => $one->runs()));
    }

    /** @return array<array-key, int> by queue, the jobs that have not ended; none for a driver that no move knows */
    public function waiting(string $connection): array
    {
        return $this->counted[self::placeOf($connection)] ??= match (config("queue.connections.$connection.driver")) {
            'redis' => self::count(new RedisQueues($connection)),
            'database' => self::count(new JobsTable($connection)),
            default => [],
        };
    }

    /** Whether pogod:move knows the driver. */
    public static function isMovable(string $connection): bool
    {
        return in_array(config("queue.connections.$connection.driver"), ['redis', 'database'], true);
    }

    /** The database in whose transactions a connection has written its jobs. */
    public static function databaseOf(string $connection): ?string
    {
        $database = config("queue.connections.$connection.connection") ?: config('database.default');

        return config("queue.connections.$connection.driver") === 'database' ? $database : null;
    }

    /** @return array<array-key, int> */
    private static function count(OtherQueue $store): array
    {
        $counts = [];
        foreach ($store->queues() as $queue) {
            $counts[$queue] = Backlog::count($store, $queue);
        }

        return array_filter($counts);
    }

    /** @return list<string> the connections that keep jobs outside pogod */
    private static function stores(): array
    {
        $stores = collect(config('queue.connections'))->whereNotInStrict('driver', self::NO_STORE);

        return array_map(strval(...), $stores->keys()->all());
    }

    private static function placeOf(string $connection): string
    {
        $settings = config("queue.connections.$connection");

        return match ($settings['driver']) {
            'database' => 'table ' . self::databaseOf($connection) . ' ' . ($settings['table'] ?? ''),
            'redis' => 'Redis ' . ($settings['connection'] ?? 'default'),
            default => $connection,
        };
    }
}
