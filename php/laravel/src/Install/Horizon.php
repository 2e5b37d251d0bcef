<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Arr;
use Illuminate\Support\Str;
use InvalidArgumentException;

/**
 * Makes a [[worker]] of each supervisor in config/horizon.php.
 *
 * @internal
 */
final class Horizon
{
    private const TAKEN_OVER = [
        'connection', 'queue', 'balance', 'processes', 'minProcesses', 'maxProcesses', 'maxJobs', 'memory', 'tries',
        'backoff', 'timeout', 'force',
    ];

    public static function takeOver(Plan $plan, string $environment): void
    {
        $timeouts = [];
        foreach (self::supervisors($environment) as $name => $supervisor) {
            $queues = explode(',', implode(',', (array) ($supervisor['queue'] ?? 'default')));
            $keys = self::processes($supervisor, count($queues)) + self::worker($supervisor);
            $plan->addWorker(preg_replace('~[\s/]~', '-', $name), $queues, $keys);

            // In pogod the time-out belongs to the queue. Horizon's 0 is no limit.
            $timeout = (int) ($supervisor['timeout'] ?? 60) ?: 365 * 24 * 3600;
            foreach ($queues as $queue) {
                $timeouts[$queue] = max($timeouts[$queue] ?? 0, $timeout);
            }

            if (count($queues) > 1 && in_array($supervisor['balance'] ?? null, ['auto', 'simple'], true)) {
                $plan->todo[] = "The worker $name does not balance its queues: it empties the first one first. "
                    . 'Give a queue that must not wait a [[worker]] of its own.';
            }
            if ($left = array_keys(array_filter(Arr::except($supervisor, self::TAKEN_OVER)))) {
                $plan->todo[] = "Check the worker $name. pogod has nothing for: " . implode(', ', $left) . '.';
            }
        }

        foreach ($timeouts as $queue => $seconds) {
            $plan->addQueue((string) $queue, ['visibility_timeout' => "{$seconds}s"]);
        }

        $plan->todo[] = 'When Horizon has emptied its queues, remove laravel/horizon and the task horizon:snapshot.';
    }

    private static function supervisors(string $environment): array
    {
        $own = Arr::first(config('horizon.environments', []), fn ($_, $pattern) => Str::is($pattern, $environment))
            ?? throw new InvalidArgumentException("There is no config/horizon.php with the environment $environment.");

        return array_replace_recursive(config('horizon.defaults', []), $own);
    }

    /**
     * Horizon scales unless balance is "simple". With "auto", minProcesses counts for each queue.
     *
     * @param array<string, mixed> $supervisor
     * @return array{processes: int, max_processes: ?int}
     */
    private static function processes(array $supervisor, int $queues): array
    {
        $most = (int) ($supervisor['maxProcesses'] ?? $supervisor['processes'] ?? 1);
        $least = max(1, (int) ($supervisor['minProcesses'] ?? 1));
        $least = min($most, match ($supervisor['balance'] ?? null) {
            'simple' => $most,
            'auto' => $least * $queues,
            default => $least,
        });

        return ['processes' => $least, 'max_processes' => $most > $least ? $most : null];
    }

    private static function worker(array $supervisor): array
    {
        $setting = fn (string $key) => implode(',', (array) ($supervisor[$key] ?? [])) ?: null;

        return [
            'max_jobs' => (int) $setting('maxJobs') ?: null,
            'env' => [
                'QUEUE_TRIES' => (string) ($supervisor['tries'] ?? 1),
                'QUEUE_BACKOFF' => $setting('backoff'),
                'QUEUE_MEMORY' => $setting('memory'),
                'QUEUE_FORCE' => $setting('force'),
            ],
        ];
    }
}
