<?php

declare(strict_types=1);

namespace Pogod\Laravel\Settings;

use Illuminate\Queue\WorkerOptions;
use Pogod\Settings\Parse;

/**
 * The variables that stand for the options of queue:work, and for those of the connection.
 *
 * @internal
 */
final class Settings
{
    public const QUEUE_VARIABLE = 'POGOD_DEFAULT_QUEUE';
    public const AFTER_COMMIT_VARIABLE = 'POGOD_AFTER_COMMIT';

    /** @return array<string, mixed> what the environment says, for the configuration: config:cache hides .env */
    public static function given(): array
    {
        return [
            // Durations with commas: the waits before the retries of a job without `$backoff`.
            'backoff' => env('QUEUE_BACKOFF'),
            // A switch: run jobs in maintenance mode too.
            'force' => env('QUEUE_FORCE'),
            // A size, or a share of `memory_limit` such as `60%`: a worker that uses more after a job is restarted.
            'memory' => env('QUEUE_MEMORY'),
            // A switch: restore `config()` and the locale after each job. Never set it if a package switches tenants.
            'restore_config' => env('QUEUE_RESTORE_CONFIG'),
            // A duration: how often an idle worker looks for `queue:restart`. A job wakes it at once.
            'sleep' => env('QUEUE_SLEEP'),
            // A whole number: the tries of a job without `$tries`. 0 means no limit.
            'tries' => env('QUEUE_TRIES'),
        ];
    }

    public static function workerOptions(): WorkerOptions
    {
        $memory = self::get('memory');

        return new WorkerOptions(
            // @mago-expect analysis:possibly-invalid-argument Laravel also takes seconds with commas
            backoff: Parse::backoff(self::get('backoff')) ?? 0,
            memory: self::shareOfLimit($memory) ?? Parse::megabytes($memory) ?? 128,
            // @mago-expect analysis:possibly-invalid-argument Laravel also sleeps for a part of a second
            sleep: min(max(Parse::seconds(self::get('sleep')) ?? 3.0, 0.01), 3600),
            maxTries: Parse::count(self::get('tries')) ?? 1,
            force: Parse::isOn(self::get('force')),
            maxJobs: (int) ($_SERVER['POGO_MAX_JOBS'] ?? 0),
        );
    }

    public static function isShare(mixed $memory): bool
    {
        return is_string($memory) && preg_match('/^\s*\d+(\.\d+)?\s*%\s*$/', $memory) === 1;
    }

    /** The megabytes of a value such as "60%". Null for another value, and if PHP has no memory_limit. */
    public static function shareOfLimit(mixed $memory): ?int
    {
        $limit = self::isShare($memory) ? @ini_parse_quantity((string) ini_get('memory_limit')) : 0;

        return $limit > 0 ? (int) ceil($limit / (1 << 20) * (float) $memory / 100) : null;
    }

    /** The worker's own env goes first. */
    public static function get(string $name): mixed
    {
        $own = self::given()[$name] ?? null;

        return Parse::isBlank($own) ? config("queue.connections.pogod.worker.$name") : $own;
    }
}
